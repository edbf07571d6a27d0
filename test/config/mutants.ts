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

/**
 * Stryker selects the tests that cover a mutant by name, with a space after each suite. Vitest writes ' > ' there.
 * Without this plugin no test in a suite would run, and every mutant would survive.
 */
const namesOfSuites: Plugin = {
  name: 'names-of-suites',
  configureVitest({ project }) {
    let pattern: RegExp | undefined
    Object.defineProperty(project.config, 'testNamePattern', {
      get: () => pattern,
      set(next: RegExp | undefined) {
        pattern = next && new RegExp(next.source.replaceAll(' ', '(?: > | )'))
      },
    })
  },
}

/** `npm run test:mutants` names the test files. */
export default {
  ...configOf({
    include: process.env['LOCKSTEP_MUTANT_TESTS']?.split('\n') ?? [],
    testTimeout: 120_000,
    isolate: false,
  }),
  plugins: [packagesOfCopy, namesOfSuites],
}
