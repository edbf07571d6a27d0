/** The settings under which a server can lose a write that it has acknowledged, and no client can prevent it. */
import { warn } from '@lockstep/process/internal'
import { DriverError } from './driver-error.ts'
import type { TextRow } from './sql/port.ts'

/** A server setting that can lose an acknowledged write. */
export interface ServerRisk {
  /** Names the setting, and says what it loses. */
  readonly problem: string
  readonly remedy: string
  /** Whether the write survives as long as the server's operating system does. */
  readonly needsPowerLoss: boolean
  /** Whether the server hides the setting. That causes a warning, but no refusal. */
  readonly isUnknown?: boolean
}

/**
 * Refuses a server that has any of these risks, and names them all.
 *
 * @throws {DriverError} `unsupported-server`.
 */
export function refuseRisks(risks: readonly ServerRisk[]): void {
  if (risks.length === 0) return
  throw new DriverError('unsupported-server', describe(risks))
}

/** The problems of which each client has been warned. */
const warned = new WeakMap<object, Set<string>>()

/**
 * Applies the option `checksServer`: true refuses the risks, false accepts them, and `undefined` warns of each
 * once per client. True also warns of a setting that it cannot read.
 *
 * @throws {DriverError} `unsupported-server`.
 */
export function reportRisks(
  risks: readonly ServerRisk[],
  checksServer: boolean | undefined,
  client: object,
): void {
  if (checksServer === false || risks.length === 0) return
  if (checksServer) refuseRisks(risks.filter(({ isUnknown }) => isUnknown !== true))
  const known = warned.get(client) ?? new Set()
  warned.set(client, known)
  const fresh = risks.filter(({ problem }) => !known.has(problem))
  for (const { problem } of fresh) known.add(problem)
  if (fresh.length > 0) warn(`the server can lose a write of Lockstep: ${describe(fresh)}`)
}

function describe(risks: readonly ServerRisk[]): string {
  const problems = risks.map(({ problem, remedy }) => `${problem}: ${remedy}`).join('; ')
  return `${problems}, or accept the risk with checksServer: false`
}

function unflushed(setting: string, remedy: string, needsPowerLoss = true): ServerRisk {
  const event = needsPowerLoss ? 'a power failure' : 'a crash'
  return { problem: `with ${setting}, ${event} can take back a write`, remedy, needsPowerLoss }
}

function hidden(command: string, setting: string): ServerRisk {
  const problem = `Redis does not answer ${command}, so its ${setting} is not checked`
  return { problem, remedy: `allow ${command}`, needsPowerLoss: false, isUnknown: true }
}

/** `synchronous_commit` is no risk, because a statement can turn it on. */
export function postgresRisks({ fsync }: TextRow): readonly ServerRisk[] {
  return fsync === 'off' ? [unflushed('fsync = off', 'turn it on')] : []
}

/** Reads `flush` and `binlog`. With a binary log, recovery keeps only the commits that are in it. */
export function mysqlRisks({ flush, binlog }: TextRow): readonly ServerRisk[] {
  const log = `innodb_flush_log_at_trx_commit = ${flush}`
  return [
    ...(flush === '0' || flush === '2' ? [unflushed(log, 'set it to 1', flush === '2')] : []),
    ...((binlog ?? '1') === '1' ? [] : [unflushed(`sync_binlog = ${binlog}`, 'set it to 1')]),
  ]
}

/** `synchronous` is no risk, because a statement can raise it. An in-memory database claims no durability. */
export function sqliteRisks({ journal, file }: TextRow): readonly ServerRisk[] {
  if (file === '' || (journal !== 'off' && journal !== 'memory')) return []
  return [unflushed(`journal_mode = ${journal}`, 'set it to wal or delete', false)]
}

/** A `volatile-*` policy evicts only keys that expire. Lockstep gives no expiry to a key that it needs. */
export function evictionRisk(policy: string | undefined): readonly ServerRisk[] {
  if (policy === undefined) return [hidden('INFO', 'maxmemory-policy')]
  if (!policy.startsWith('allkeys-')) return []
  const problem = `Redis evicts any key when it is full, because its maxmemory-policy is ${policy}`
  return [{ problem, remedy: 'set noeviction or a volatile policy', needsPowerLoss: false }]
}

/** The risks of a Redis `syncPolicy`. */
export function persistenceRisk(policy: string | undefined): readonly ServerRisk[] {
  if (policy === undefined) return [hidden('CONFIG GET', 'appendfsync')]
  if (policy === 'always') return []
  if (policy === 'no-appendfsync-on-rewrite') return [unflushed(`${policy} yes`, 'set it to no')]
  return policy === 'off'
    ? [unflushed('appendonly no', 'set appendonly yes and appendfsync always', false)]
    : [unflushed(`appendfsync ${policy}`, 'set it to always')]
}
