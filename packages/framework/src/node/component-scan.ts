import { lstat, readdir, realpath, stat } from 'node:fs/promises'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { checkOptions, endsWithin, option } from '@lockstep/process/async'
import { warn } from '@lockstep/process/internal'
import { ComponentScanner, type ModuleTree } from '../decorators/component-scanner.ts'
import { BeanError } from '../ioc/bean-error.ts'
import type { BeanDefinition } from '../ioc/definition.ts'

/** Options of a scan. */
export interface ScanOptions {
  /** Which files are modules to import. By default all JavaScript and TypeScript, without tests. */
  readonly isComponent?: (path: string) => boolean
}

/**
 * Imports all modules of a folder and below it, and collects the definitions that they export.
 *
 * So adding a file adds a bean. The modules are imported by their path, one after the other. An export may
 * also be a list of definitions, or a class with the decorator `Component`. Symbolic links are not followed.
 * The main module is left out if it awaits the scan at its top level.
 *
 * Importing runs code. The folder must be part of the application.
 */
export async function componentScan(
  folder: string | URL,
  options: ScanOptions = {},
): Promise<readonly BeanDefinition[]> {
  checkOptions(options, { isComponent: option.callback })
  const scanner = new ComponentScanner({
    ...files,
    isComponent: options.isComponent ?? isModule,
    load,
  })
  const path = folder instanceof URL ? fileURLToPath(folder) : folder
  const found = await scanner.doScan(path)
  if (found.length === 0)
    warn(
      `the scan of ${path} has found no component. In a bundle, whose modules are not files, import the components and list them as beans`,
    )
  return found
}

/** The main module is loaded already, so its import completes immediately unless it awaits this very scan. */
const mainMsMax = 250
const importMsMax = 60_000

/** A module that awaits the scan at its top level cannot be imported by that scan. */
async function load(path: string): Promise<Readonly<Record<string, unknown>>> {
  const [own, main] = await Promise.all([
    realpath(path),
    realpath(process.argv[1] ?? '').catch(() => ''),
  ])
  const imported = import(pathToFileURL(path).href) as ReturnType<typeof load>
  if (await endsWithin(imported, { timeoutMs: own === main ? mainMsMax : importMsMax }))
    return imported
  if (own === main) return {}
  throw new BeanError([path], {
    code: 'in-creation',
    problem: `its import has not ended after ${importMsMax} ms, as happens if it awaits this scan`,
    remedy: 'exclude it with isComponent',
  })
}

function isModule(path: string): boolean {
  return /\.[cm]?[jt]s$/.test(path) && !/\.(?:d|test|spec)\.[cm]?[jt]s$/.test(path)
}

/** The local file system. */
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
