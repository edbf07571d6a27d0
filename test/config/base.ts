import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { defaultServerConditions } from 'vite'
import { mergeConfig, type TestUserConfig, type ViteUserConfig } from 'vitest/config'
import { closingLine } from './closing-line.ts'

/** The root of the repository. */
export const repository: string = join(import.meta.dirname, '../..')

const hooks = ['resolve-source.js', 'load-bundle.js'].map(
  (name) => `--import=${pathToFileURL(join(repository, 'test/config', name)).href}`,
)

// The condition `module` leads to files for bundlers, which Node cannot load.
const conditions = ['@lockstep/source', ...defaultServerConditions].filter(
  (condition) => condition !== 'module',
)

/**
 * Node loads the packages itself, as it does for users. Simulations run slower in the modules of Vite, which
 * only the watch mode and the planting of mistakes need.
 */
const native: TestUserConfig = process.argv.includes('run')
  ? {
      server: { deps: { external: [/\/packages\/[^/]+\/(src|lab)\//] } },
      execArgv: ['--conditions=@lockstep/source'],
    }
  : {}

const base: ViteUserConfig = {
  root: repository,
  resolve: { conditions },
  ssr: { resolve: { conditions } },
  test: {
    setupFiles: [join(repository, 'test/setup.ts')],
    env: {
      // Tests start many processes from source. With this cache, only the first one strips the types.
      NODE_COMPILE_CACHE: join(repository, 'node_modules/.cache/compile'),
      NODE_OPTIONS: `${process.env['NODE_OPTIONS'] ?? ''} ${hooks.join(' ')}`,
    },
    expect: { poll: { timeout: 30_000 } },
    ...native,
    // This variable multiplies the seeds and rounds of a test. It never chooses which tests run.
    testTimeout: process.env['LOCKSTEP_LONG'] === '1' ? 1_200_000 : 300_000,
    hookTimeout: 300_000,
  },
}

/** The configuration of one kind of tests, with what all kinds have. */
export function configOf(test: TestUserConfig): ViteUserConfig {
  const { reporters = ['default'] } = test
  return mergeConfig(base, { test: { ...test, reporters: [reporters, closingLine].flat() } })
}
