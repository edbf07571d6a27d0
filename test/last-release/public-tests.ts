import type { ReleaseTree } from './release-tree.ts'

/** The modules through which tests drive Lockstep's programs, in a child process or in their own. */
export const commandLine: readonly string[] = [
  'apps/cli/bin/lockstep.js',
  'apps/cli/src/program.ts',
  'apps/cli/src/terminal/usage.ts',
  'packages/shop/src/node/main.ts',
]

/** The test files of the published packages, without the browser tests and the long ones. */
export function testsOf(tree: ReleaseTree): readonly string[] {
  return tree.workspaces
    .filter(({ isPublished }) => isPublished)
    .flatMap(({ folder }) => tree.files(`${folder}/test/**/*.test.ts`))
    .filter((file) => !/\/(browser|long)\//.test(file))
}

/** The internal values that a test or its helpers use, each as `FILE NAME`. A public test uses none. */
export function internalsOf(tree: ReleaseTree, test: string): readonly string[] {
  const internals = new Set<string>()
  const modules = new Set([test])
  for (const module of modules) {
    const { imports, paths } = tree.linksOf(module)
    const started = paths.map((specifier) => ({ specifier, name: '*' }))
    for (const { specifier, name } of [...imports, ...started]) {
      const file = tree.resolve(specifier, module)
      if (file === undefined || commandLine.includes(file)) continue
      if (!tree.isProduct(file)) modules.add(file)
      else if (tree.publicImportOf(file, name) === undefined) internals.add(`${file} ${name}`)
    }
  }
  return [...internals]
}
