import { extraPackages } from '../../extras/install.ts'
import settings from '../../knip.json' with { type: 'json' }

/** The extras that no file imports. */
const tools: readonly string[] = [
  '@biomejs/biome',
  '@stryker-mutator/vitest-runner',
  'knip',
  'oxlint',
  'oxlint-tsgolint',
]

/** `npm run knip`. The extras are in no workspace's manifest, so knip would call them unlisted. */
export default {
  ...settings,
  ignoreBinaries: ['biome', 'h2spec', 'knip', 'oxlint'],
  ignoreDependencies: extraPackages().filter((name) => !tools.includes(name)),
  // An unused extra shows as a hint to remove it from that list.
  treatConfigHintsAsErrors: true,
}
