import { existsSync } from 'node:fs'
import { fileURLToPath, pathToFileURL } from 'node:url'
import type { NodeProgram } from '@lockstep/cluster'

/** Whether this code runs from the sources of a checkout. An installed package runs what was built of them. */
export const isSource: boolean = import.meta.url.endsWith('.ts')

/** The file that a thread or a process runs for a source file, and the arguments that Node needs for it. */
export function programAt(source: URL): { readonly file: string; readonly nodeArgs: string[] } {
  const file = fileURLToPath(source)
  if (isSource) return { file, nodeArgs: ['--conditions=@lockstep/source'] }
  return { file: file.replace(/\.ts$/, '.js'), nodeArgs: [] }
}

/** The program that runs live nodes, by the name or the file of their lab. */
export function nodeProgram(lab: string): NodeProgram {
  const { file, nodeArgs } = programAt(new URL('./main.ts', import.meta.url))
  // The tree's heap is small, so more room between collections costs it little memory.
  if (lab === 'zk') nodeArgs.push('--heap-growing-percent=60')
  return { file, nodeArgs, args: [lab] }
}

/**
 * Runs a user's module in TypeScript or JavaScript, and returns its exports.
 *
 * @internal
 */
export async function importFile(file: string): Promise<unknown> {
  if (!existsSync(file)) throw new Error('There is no such file.')
  const { href } = pathToFileURL(file)
  if (isSource) return import(href)
  // Node 20 reads no TypeScript, and `npm init` makes a project in which Node refuses `import`.
  const { createJiti } = await import('jiti')
  return createJiti(href, { fsCache: false, interopDefault: false }).import(href)
}
