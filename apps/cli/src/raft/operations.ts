import { counted } from '@lockstep/process/internal'
import {
  type KeyRange,
  type KeyValue,
  type PutOptions,
  prefixOf,
  type RangeOptions,
  type StoreOp,
  type StoreValue,
} from '@lockstep/raft'
import type { Command } from 'commander'
import { integerBetween } from '../terminal/arguments.ts'
import { table } from '../terminal/output.ts'
import { type KvOptions, kvCommand, operate } from './connection.ts'

const revision = integerBetween(1, Number.MAX_SAFE_INTEGER)

interface GetOptions extends KvOptions {
  readonly prefix?: boolean
  readonly to?: string
  readonly rev?: number
  readonly limit?: number
  readonly keysOnly?: boolean
  readonly countOnly?: boolean
}

interface WriteOptions extends KvOptions {
  readonly lease?: number
  readonly prevKv?: boolean
}

interface DeleteCommandOptions extends KvOptions {
  readonly prefix?: boolean
  readonly to?: string
}

/** Reads, writes and removes keys. */
export function addOperations(kv: Command): void {
  withRangeOptions(
    kvCommand(kv, 'get <key>', 'Reads a key, or a range of keys.', 'get config/ --prefix'),
  )
    .option('--rev <revision>', 'read the keys as they were at a past revision', revision)
    .option('--limit <number>', 'the maximum number of keys', integerBetween(1, 1_000_000))
    .option('--keys-only', 'no values')
    .option('--count-only', 'only say how many keys there are')
    .action((key: string, options: GetOptions) => operate(getOf(key, options), options, rangeLines))
  kvCommand(kv, 'put <key> <value>', 'Writes a key.', 'put x 1 --lease 7')
    .option(
      '--lease <id>',
      'a lease; the key disappears with it',
      integerBetween(1, Number.MAX_SAFE_INTEGER),
    )
    .option('--prev-kv', 'also print the old value')
    .action((key: string, value: string, options: WriteOptions) =>
      operate(putOf(key, value, options), options),
    )
  withRangeOptions(
    kvCommand(kv, 'del <key>', 'Removes a key, or a range of keys.', 'del config/ --prefix').alias(
      'delete',
    ),
  ).action((key: string, options: DeleteCommandOptions) => operate(deleteOf(key, options), options))
  kvCommand(
    kv,
    'cas <key> <from> <to>',
    'Compare-and-swap: writes a key if it holds the expected value; - stands for a missing key. The exit code is 3 if it held another value.',
    'cas x 1 2',
  ).action((key: string, from: string, to: string, options: KvOptions) =>
    operate({ type: 'cas', key, from: from === '-' ? null : from, to }, options),
  )
  kvCommand(kv, 'compact', 'Deletes the history before a revision.', 'compact 120')
    .argument('<revision>', 'the first revision that can still be read', revision)
    .action((at: number, options: KvOptions) => operate({ type: 'compact', revision: at }, options))
}

/** Adds the options that turn a key into a range of keys. */
export function withRangeOptions(command: Command): Command {
  return command
    .option('--prefix', 'all keys with this prefix')
    .option('--to <key>', 'all keys from the first one up to, not including, this one')
}

/** The range that the options name. */
export function rangeOf(key: string, options: { prefix?: boolean; to?: string }): KeyRange {
  if (options.prefix === true) return prefixOf(key)
  return options.to === undefined ? { key } : { key, end: options.to }
}

/** The operation for a get. Without options it is the simple one, whose result is a value. */
function getOf(key: string, options: GetOptions): StoreOp {
  const { rev, limit, keysOnly, countOnly } = options
  const how: RangeOptions = {
    ...(rev === undefined ? {} : { revision: rev }),
    ...(limit === undefined ? {} : { limit }),
    ...(keysOnly === undefined ? {} : { keysOnly }),
    ...(countOnly === undefined ? {} : { countOnly }),
  }
  const range = rangeOf(key, options)
  if (range.end === undefined && Object.keys(how).length === 0) return { type: 'get', key }
  return { type: 'range', ...range, ...how }
}

function putOf(key: string, value: string, { lease, prevKv }: WriteOptions): StoreOp {
  if (lease === undefined && prevKv === undefined) return { type: 'put', key, value }
  const how: PutOptions = {
    ...(lease === undefined ? {} : { lease }),
    ...(prevKv === undefined ? {} : { prevKv }),
  }
  const step = { type: 'put', key, value, ...how } as const
  return { type: 'txn', compare: [], success: [step], failure: [] }
}

function deleteOf(key: string, options: DeleteCommandOptions): StoreOp {
  const range = rangeOf(key, options)
  if (range.end === undefined) return { type: 'delete', key }
  const step = { type: 'delete-range', ...range } as const
  return { type: 'txn', compare: [], success: [step], failure: [] }
}

/** Shows a range as a table. Other results are sentences. */
function rangeLines(value: StoreValue): readonly string[] | undefined {
  if (value.type !== 'range') return undefined
  const { kvs, count, more, revision: now } = value
  const rest = more ? `, the first ${kvs.length} of them above` : ''
  const total = `${counted(count, 'key')} at revision ${now}${rest}`
  return kvs.length === 0 ? [total] : [...keyValueTable(kvs), total]
}

function keyValueTable(kvs: readonly KeyValue[]): readonly string[] {
  const rows = kvs.map(({ key, value, createRevision, modRevision, version, lease }) => [
    key,
    value,
    String(createRevision),
    String(modRevision),
    String(version),
    lease === 0 ? '-' : String(lease),
  ])
  return table([['key', 'value', 'created', 'modified', 'version', 'lease'], ...rows])
}
