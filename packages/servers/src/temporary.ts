import { rmSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { atExit } from './at-exit.ts'

/** A directory that is removed by `remove`, or when this process exits. */
export interface TemporaryDirectory {
  readonly path: string
  remove(): Promise<void>
}

/** Creates a new temporary directory. Its name starts with the prefix. */
export async function temporaryDirectory(prefix: string): Promise<TemporaryDirectory> {
  const path = await mkdtemp(join(tmpdir(), prefix))
  const options = { recursive: true, force: true, maxRetries: 5 }
  const cancel = atExit(() => rmSync(path, options))
  return {
    path,
    remove: async () => {
      await rm(path, options)
      cancel()
    },
  }
}

/** Runs `work` with a temporary directory, and removes it afterwards. */
export async function inDirectory<Value>(
  work: (directory: string) => Promise<Value>,
): Promise<Value> {
  const directory = await temporaryDirectory('lockstep-test-')
  try {
    return await work(directory.path)
  } finally {
    await directory.remove()
  }
}
