import { createHash } from 'node:crypto'
import { realpath } from 'node:fs/promises'
import { connect } from 'node:net'
import { hasCode, inUse, listening, type DirectoryLock } from './owner.ts'

/** How long the owner has to say its process id. A paused owner never does. */
const askMs = 1000

/**
 * Takes a directory on Windows, which has no sockets in the file system.
 *
 * The lock is a named pipe whose name follows from the directory. Only one process can create a pipe, and
 * the system removes it when that process dies. Pipes belong to one machine, so this does not protect a
 * network share.
 */
export async function lockByPipe(directory: string): Promise<DirectoryLock> {
  // Windows ignores the case of a path, and limits the name of a pipe to 256 characters.
  const path = (await realpath(directory)).toLowerCase()
  const pipe = `\\\\.\\pipe\\lockstep-${createHash('sha256').update(path).digest('hex')}`
  try {
    const server = await listening(pipe)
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
    socket.setTimeout(askMs, unknown).on('error', unknown).on('close', unknown)
    socket.once('data', (pid) => end(Number.parseInt(String(pid), 10)))
  })
}
