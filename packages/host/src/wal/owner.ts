/** Shared by the directory locks of all platforms: the owner listens on a socket or pipe while it is alive. */
import { createServer, type Server } from 'node:net'
import { HostError } from '../host-error.ts'

/** An exclusive lock on a directory, held until `release`. */
export interface DirectoryLock {
  release(): Promise<void>
}

/** Listens without keeping the process alive, and sends its PID to each connection. */
export async function listenAsOwner(path: string): Promise<Server> {
  const server = createServer((probe) => {
    // Most connections are only liveness probes, and close first.
    probe.on('error', () => undefined).end(String(process.pid), () => probe.destroy())
  })
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(path, resolve)
  })
  // A probe that cannot be accepted already knows that the owner is alive.
  server.on('error', () => undefined)
  return server.unref()
}

/** The error for a locked directory. `pid` is `NaN` if the owner did not report it. */
export function inUse(directory: string, pid: number): HostError {
  const owner = Number.isNaN(pid) ? 'another process' : `process ${pid}`
  const text = `${directory} is in use by ${owner}. Stop that process, or choose another directory.`
  return new HostError('directory-locked', text)
}
