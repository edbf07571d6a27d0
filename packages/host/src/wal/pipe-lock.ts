import { createHash } from 'node:crypto'
import { realpath } from 'node:fs/promises'
import { connect } from 'node:net'
import { hasCode } from '../system-error.ts'
import { inUse, listenAsOwner, type DirectoryLock } from './owner.ts'

/** How long to wait for the owner's PID. A paused owner never sends it. */
const pidTimeoutMs = 1000

/**
 * Locks a directory on Windows, which has no sockets in the file system.
 *
 * The lock is a named pipe whose name is derived from the directory. Only one process can create a pipe, and
 * the system removes it when that process dies. Pipes belong to one machine, so this does not protect a
 * network share.
 */
export async function lockByPipe(directory: string): Promise<DirectoryLock> {
  // Windows ignores the case of a path, and limits the name of a pipe to 256 characters.
  const path = (await realpath(directory)).toLowerCase()
  const pipe = `\\\\.\\pipe\\lockstep-${createHash('sha256').update(path).digest('hex')}`
  try {
    const server = await listenAsOwner(pipe)
    return { release: () => new Promise((resolve) => server.close(() => resolve())) }
  } catch (error) {
    throw hasCode(error, 'EADDRINUSE') ? inUse(directory, await ownerOf(pipe)) : error
  }
}

function ownerOf(pipe: string): Promise<number> {
  return new Promise((resolve) => {
    const socket = connect(pipe)
    const end = (pid: number): void => {
      socket.destroy()
      resolve(pid)
    }
    const unknown = (): void => end(Number.NaN)
    socket.setTimeout(pidTimeoutMs, unknown).on('error', unknown).on('close', unknown)
    socket.once('data', (pid) => end(Number.parseInt(String(pid), 10)))
  })
}
