import { realpathSync } from 'node:fs'
import { join, relative } from 'node:path'
import type { Plugin } from 'vite'
import { configOf, repository } from './base.ts'

/** Stryker mutates a copy of the repository, but its `node_modules` links to the original packages. */
const original = join(realpathSync(join(repository, 'node_modules')), '..')
const packagesOfCopy: Plugin = {
  name: 'packages-of-copy',
  enforce: 'pre',
  async resolveId(specifier, importer) {
    const found = specifier.startsWith('@lockstep/')
      ? await this.resolve(specifier, importer)
      : null
    return found && join(repository, relative(original, found.id))
  },
}

/** `npm run test:mutants` chooses among all tests, including those with servers. */
export default {
  ...configOf({
    include: ['{packages,apps}/*/test/**/*.test.ts'],
    testTimeout: 120_000,
    isolate: false,
  }),
  plugins: [packagesOfCopy],
}
