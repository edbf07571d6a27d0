import type { Port } from '@lockstep/process'
import { everyKey, membersOf, type TryStoreClient } from '@lockstep/raft'
import type { Command } from 'commander'
import {
  askUntil,
  type Comparison,
  memberHashOf,
  reportComparison,
} from '../backup/compare-replicas.ts'
import { integerBetween } from '../terminal/arguments.ts'
import { type KvOptions, kvCommand, withStore } from './connection.ts'

interface HashOptions extends KvOptions {
  readonly revision?: number
}

/** Compares the replicas of the store. */
export function addHash(kv: Command): void {
  kvCommand(
    kv,
    'hash',
    'Compares the keys of all members at one revision. Exits with 1 if they differ, and with 4 if a member gave no hash.',
    'hash',
  )
    .option(
      '--revision <revision>',
      'a past revision instead of the newest',
      integerBetween(1, 2 ** 52 - 1),
    )
    .action((options: HashOptions) =>
      withStore(options, async (store, { urls }, port) => {
        const comparison = await compareStores(store, port, Object.keys(urls), options)
        reportComparison(comparison, options.json === true)
      }),
    )
}

/** Asks the members that the leader names, which may be more than the `given` nodes. */
export async function compareStores(
  store: TryStoreClient,
  port: Port,
  given: readonly string[],
  { revision: chosen, timeout }: Pick<HashOptions, 'revision' | 'timeout'>,
): Promise<Comparison> {
  const failed = (problem: string): Comparison => ({
    at: undefined,
    members: given.map((id) => ({ id, problem })),
  })
  const listed = await store.members()
  if (listed.type !== 'ok') return failed(listed.text)
  const read = await store.range({ key: everyKey.key }, { countOnly: true, revision: chosen ?? 0 })
  if (read.type !== 'ok') return failed(read.text)
  const { founding, addresses } = listed.value
  for (const { id, address } of addresses) if (!given.includes(id)) port.locate?.(id, address)
  const revision = chosen ?? read.value.revision
  const request = { type: 'Hash', revision, ...(founding !== undefined && { founding }) }
  const finals = ['hashed', 'compacted', 'other-cluster', 'malformed']
  const hashes = membersOf(listed.value).map(async (id) =>
    memberHashOf(id, await askUntil(port, id, request, finals, timeout)),
  )
  return { at: `revision ${revision}`, members: await Promise.all(hashes) }
}
