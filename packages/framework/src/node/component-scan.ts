import { lstat, readdir, stat } from 'node:fs/promises'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { ComponentScanner, type ModuleTree } from '../decorators/component-scanner.ts'
import type { BeanDefinition } from '../ioc/definition.ts'

/** Options of a scan. */
export interface ScanOptions {
  /** Which files are modules to import. By default all JavaScript and TypeScript, without tests. */
  readonly isComponent?: (path: string) => boolean
}

/**
 * Imports all modules of a folder and below it, and collects the definitions that they export.
 *
 * So a program gets a new bean when somebody adds a file. The modules are imported by their path, one
 * after the other. An export may also be a list of definitions, or a class with the decorator `Component`.
 * Links are not followed.
 *
 * Importing runs code. The folder must be part of the program.
 */
export async function componentScan(
  folder: string | URL,
  { isComponent = isModule }: ScanOptions = {},
): Promise<readonly BeanDefinition[]> {
  const scanner = new ComponentScanner({
    ...files,
    isComponent,
    load: (path) => import(pathToFileURL(path).href) as Promise<Readonly<Record<string, unknown>>>,
  })
  return scanner.doScan(folder instanceof URL ? fileURLToPath(folder) : folder)
}

function isModule(path: string): boolean {
  return /\.[cm]?[jt]s$/.test(path) && !/\.(?:d|test|spec)\.[cm]?[jt]s$/.test(path)
}

/** The files of this machine. */
const files: Pick<ModuleTree, 'stat' | 'list'> = {
  async stat(path, follow) {
    const found = await (follow ? stat(path) : lstat(path))
    const id = `${found.dev}:${found.ino}`
    if (found.isFile()) return { type: 'file', id }
    if (found.isDirectory()) return { type: 'directory', id }
    return { type: found.isSymbolicLink() ? 'link' : 'other', id }
  },
  list: async (path) => (await readdir(path)).toSorted(),
}
