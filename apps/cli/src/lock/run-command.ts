import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { constants } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Lock } from '@lockstep/lock'
import { messageOf } from '@lockstep/process/async'
import { printDiagnostic } from '../terminal/output.ts'
import type { Interruptions } from './interruptions.ts'
import { getsOwnGroup, groupOf, type Job, killWithThisProgram, treeOf } from './job.ts'

/** The lock and the signal handling under which a command runs. */
export interface Supervision {
  readonly lock: Pick<Lock, 'token' | 'signal'>
  readonly interruptions: Interruptions
  /** The grace period between losing the lock and SIGKILL. */
  readonly killAfterMs: number
}

/** The shell's exit code for 'command not found'. */
const notFound = 127

/** The interval for polling a command's processes. */
const pollMs = 200

/** Processes that outlive their command are reported after this many polls. */
const quietPolls = 10

/**
 * Runs a command with inherited stdio, until all its processes have ended. Resolves with its exit code, as a
 * shell reports it.
 */
export async function runCommand(
  file: string,
  args: readonly string[],
  { lock, interruptions, killAfterMs }: Supervision,
): Promise<number> {
  const env = { ...process.env, LOCKSTEP_TOKEN: String(lock.token) }
  const detached = getsOwnGroup()
  const child = spawn(file, args, { stdio: 'inherit', env, detached })
  const { pid } = child
  if (pid === undefined) {
    const [error]: unknown[] = await once(child, 'error')
    printDiagnostic(`lockstep: ${file} cannot be run: ${messageOf(error)}`)
    return notFound
  }
  const dismissGuard = killWithThisProgram(detached ? -pid : pid)
  const job = detached ? groupOf(pid) : treeOf(child, pid)
  let killing: NodeJS.Timeout | undefined
  const end = (): void => {
    job.signal('SIGTERM')
    killing = setTimeout(() => job.signal('SIGKILL'), killAfterMs)
  }
  interruptions.forwardTo((name) => job.signal(name))
  lock.signal.addEventListener('abort', end)
  const polling = detached ? undefined : setInterval(() => job.isRunning(), pollMs)
  const code = await exitCodeOf(child)
  clearInterval(polling)
  await untilEnded(job, file)
  interruptions.forwardTo(() => undefined)
  lock.signal.removeEventListener('abort', end)
  clearTimeout(killing)
  dismissGuard()
  return code
}

function exitCodeOf(child: ChildProcess): Promise<number> {
  // A signal that may not be sent, as to `sudo`, is reported as an error of the child.
  child.on('error', () => undefined)
  return new Promise((resolve) => {
    child.once('exit', (code, signal) =>
      resolve(code ?? 128 + (signal === null ? 0 : constants.signals[signal])),
    )
  })
}

async function untilEnded(job: Job, file: string): Promise<void> {
  for (let polls = 0; job.isRunning(); polls++) {
    if (polls === quietPolls)
      printDiagnostic(
        `lockstep: ${file} has ended, and the lock waits for the processes that it started`,
      )
    await sleep(pollMs)
  }
}
