/** What the locks of all platforms share: the owner of a directory listens somewhere while it lives. */
import { createServer, type Server } from 'node:net'
import { HostError } from '../host-error.ts'

/** A directory that belongs to this process until `release`. */
export interface DirectoryLock {
  release(): Promise<void>
}

/** Listens without keeping the process alive, and tells each visitor the id of this process. */
export async function listening(path: string): Promise<Server> {
  const server = createServer((visitor) => {
    // Most visitors only want to see that somebody listens, and hang up first.
    visitor.on('error', () => undefined).end(String(process.pid), () => visitor.destroy())
  })
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(path, resolve)
  })
  // A visitor that cannot be accepted knows already that the owner lives.
  server.on('error', () => undefined)
  return server.unref()
}

/** The refusal of a directory that has an owner. `pid` is `NaN` if the owner did not tell it. */
export function inUse(directory: string, pid: number): HostError {
  const owner = Number.isNaN(pid) ? 'another process' : `process ${pid}`
  const text = `${directory} is in use by ${owner}. Stop that process, or choose another directory.`
  return new HostError('directory-locked', text)
}

/** Whether an error of the system has one of these codes. */
export function hasCode(error: unknown, ...codes: readonly string[]): boolean {
  return error instanceof Error && 'code' in error && codes.includes(String(error.code))
}
