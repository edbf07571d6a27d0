import { spawn } from 'node:child_process'

/** Waits for the end of its input, which comes when the supervisor dies, however it dies. */
const script = `trap '' HUP INT TERM; read -r line; kill -CONT "$1"`

/**
 * Starts a shell that resumes a process once this one is gone. A paused node cannot notice that its supervisor was
 * killed, and would stay for ever. Returns the function that ends the shell.
 */
export function startResumer(pid: number): () => Promise<void> {
  const shell = spawn('/bin/sh', ['-c', script, 'lockstep-resumer', String(pid)], {
    stdio: ['pipe', 'ignore', 'ignore'],
  })
  const exited = new Promise<void>((resolve) => {
    shell.once('exit', () => resolve())
    shell.once('error', (error) => {
      process.emitWarning(`A paused node would outlive a killed supervisor: ${error.message}`)
      resolve()
    })
  })
  return () => {
    shell.kill('SIGKILL')
    return exited
  }
}
