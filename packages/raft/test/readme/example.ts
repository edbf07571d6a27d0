import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import type { Build, Port } from '@lockstep/process'
import type { RaftClient } from '../../src/index.ts'

const root = fileURLToPath(new URL('../../../..', import.meta.url))

/** What the example exports. */
export interface CounterModule {
  readonly build: Build
  readonly connect: (port: Port) => RaftClient<number, number>
}

/** The counter, as the manual has it. */
function counterText(): string {
  const manual = readFileSync(new URL('../../../../docs/guides/raft.md', import.meta.url), 'utf8')
  const blocks = [...manual.matchAll(/```ts\n([\s\S]*?)```/g)].map(([, code]) => code ?? '')
  const found = blocks.find((code) => code.includes('class Counter'))
  if (found === undefined) throw new Error('the manual has no counter')
  return found
}

/** A folder of the repository for one test, where a module finds the packages. */
export function workFolder(): { readonly path: string; readonly remove: () => Promise<void> } {
  mkdirSync(join(root, '.lockstep'), { recursive: true })
  const path = mkdtempSync(join(root, '.lockstep', 'counter-'))
  return { path, remove: () => rm(path, { recursive: true, force: true }) }
}

/** Writes the counter down as a module and returns its address. */
export function writeCounter(folder: string): string {
  const file = join(folder, 'counter.ts')
  writeFileSync(file, counterText())
  return pathToFileURL(file).href
}
