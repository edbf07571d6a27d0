import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { tryLinkFolder } from '../../extras/links.ts'
import { repository } from '../config/base.ts'
import { commandLine } from './public-tests.ts'
import type { ReleaseTree } from './release-tree.ts'

/**
 * Makes an extracted release use today's code. Its tests stay as they are, and each of its published modules only
 * passes on its public names from today's entry points. So today's files may move, and no old code can pass a test.
 */
export function redirectToToday(tree: ReleaseTree): void {
  const modules = tree.files('{packages,apps}/*/{src,lab,bin}/**/*.{js,ts}')
  const redirected = modules
    .filter((file) => tree.isProduct(file))
    .map((file) => [file, replacementOf(tree, file)] as const)
  for (const [file, text] of redirected) writeFileSync(join(tree.root, file), text)
  for (const { folder, isPublished } of tree.workspaces) {
    // With its own manifest, a package that imports itself by name would find the release again.
    if (isPublished) writeFileSync(join(tree.root, folder, 'package.json'), '{ "type": "module" }')
  }
  linkPackages(tree)
}

function replacementOf(tree: ReleaseTree, file: string): string {
  if (commandLine.includes(file))
    return `export * from ${JSON.stringify(pathToFileURL(join(repository, file)))}`
  const entryPoint = tree.publicImportOf(file, '*')
  if (entryPoint !== undefined) {
    const hasDefault = tree.linksOf(file).exports.has('default')
    const forms = hasDefault ? ['*', '{ default }'] : ['*']
    const lines = forms.map((form) => `export ${form} from '${entryPoint.specifier}'`)
    return [...lines, commentedOut(tree.textOf(file))].join('\n')
  }
  return [...tree.linksOf(file).exports.keys()]
    .flatMap((name) => {
      const found = tree.publicImportOf(file, name)
      return found ? `export { ${found.name} as ${name} } from '${found.specifier}'` : []
    })
    .join('\n')
}

/** An entry point's text stays, because some tests run the examples in its doc comments. */
function commentedOut(source: string): string {
  return `/*\n${source.replaceAll('*/', '*//* ')}*/\n`
}

/** The private workspaces help the tests, so they are the release's. All else is today's. */
function linkPackages({ root, workspaces }: ReleaseTree): void {
  const installed = join(repository, 'node_modules')
  const link = (name: string, target = join(installed, name)): boolean =>
    tryLinkFolder(target, join(root, 'node_modules', name))
  for (const { name, folder, isPublished } of workspaces)
    link(name, isPublished ? undefined : join(root, folder))
  for (const name of readdirSync(installed)) if (!name.startsWith('.')) link(name)
}
