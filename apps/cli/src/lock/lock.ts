import { LockError } from '@lockstep/lock'
import { messageOf } from '@lockstep/process/async'
import type { Command } from 'commander'
import { wholeNumber } from '../terminal/arguments.ts'
import { note } from '../terminal/output.ts'
import { exit, UsageError } from '../terminal/usage.ts'
import { type OpenedLocks, openLocks } from './locks-at.ts'
import { runCommand } from './run-command.ts'

interface LockOptions {
  readonly at: string
  readonly ttl: number
  readonly wait: number
}

const daySeconds = 24 * 3600

/** Runs a command while holding a lock. */
export function addLock(program: Command): void {
  program
    .command('lock')
    .description(
      'Runs a command under a distributed lock, so that only one machine runs it at a time.',
    )
    .argument('<resource>', 'the name of the lock')
    .argument('<command...>', 'the command with its arguments, after --')
    .requiredOption(
      '--at <url>',
      'where the lock is kept: redis://…, etcd://…, zookeeper://… or postgres://…',
    )
    .option(
      '--wait <seconds>',
      'how long to wait for the lock; 0 does not wait',
      wholeNumber(0, daySeconds),
      daySeconds,
    )
    .option(
      '--ttl <seconds>',
      'how long the lock lasts if this machine stops renewing it',
      wholeNumber(1, daySeconds),
      10,
    )
    .addHelpText(
      'after',
      `
Example:
  lockstep lock nightly-backup --at redis://127.0.0.1:6379 -- ./backup.sh --all

The command finds the fencing token of the lock in LOCKSTEP_TOKEN. If the lock is lost, the command gets SIGTERM.
The exit code is that of the command, or ${exit.noLock} if the lock was not free, not reachable or lost.`,
    )
    .action(lock)
}

async function lock(
  resource: string,
  [file = '', ...args]: readonly string[],
  { at, ttl, wait }: LockOptions,
): Promise<void> {
  const [ttlMs, waitMs] = [ttl * 1000, wait * 1000]
  let opened: OpenedLocks | undefined
  try {
    opened = await openLocks(at, ttlMs)
    const held = await opened.locks.acquire(resource, { ttlMs, waitMs })
    process.exitCode = await runCommand(file, args, held)
    held.signal.throwIfAborted()
    await held.release()
  } catch (error) {
    if (error instanceof UsageError) throw error
    if (error instanceof LockError && error.code === 'invalid-option') {
      throw new UsageError(error.message)
    }
    note(`lockstep: ${messageOf(error)}`)
    process.exitCode = exit.noLock
  } finally {
    await opened?.close()
  }
}
