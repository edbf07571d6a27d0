import type { Milliseconds, NodeId, Port } from '@lockstep/process'
import { type ClientReply, membersOf, type TryStoreClient } from '@lockstep/raft'
import type { Command } from 'commander'
import { awaitLeadership, type TransferOutcome } from '../terminal/leadership.ts'
import { printJson, printLine } from '../terminal/output.ts'
import { exit } from '../terminal/usage.ts'
import { attemptTimeoutMs, type KvOptions, kvCommand, withStore } from './connection.ts'

/** Transfers leadership. */
export function addTransfer(kv: Command): void {
  kvCommand(
    kv,
    'transfer <node>',
    'Transfers leadership to a voter, and waits until it leads. Exits with 1 if it does not lead within --timeout.',
    'transfer n3',
  ).action((to: string, options: KvOptions) =>
    withStore(options, async (store, _, port) => {
      const outcome = await transfer(store, port, to, options.timeout)
      if (options.json === true) printJson({ ...outcome, to })
      else printLine(outcome.text)
      process.exitCode = outcome.type === 'ok' ? exit.expected : exit.unexpected
    }),
  )
}

/** Asks the leader for a transfer, and waits for the outcome. */
export async function transfer(
  store: TryStoreClient,
  port: Port,
  to: NodeId,
  timeoutMs: Milliseconds,
): Promise<TransferOutcome> {
  const deadline = port.elapsed() + timeoutMs
  const members = await store.members({ timeoutMs })
  if (members.type !== 'ok') return { type: 'failed', text: members.text }
  const asked = await store.transferLeadership(to, { timeoutMs: deadline - port.elapsed() })
  if (asked.type === 'failed') return { type: 'failed', text: asked.text }
  // A request without a response may have begun the transfer too.
  const ids = membersOf(members.value)
  return awaitLeadership(to, () => findLeader(port, ids), port, deadline - port.elapsed())
}

/**
 * The only member that claims to lead; `undefined` while a deposed one does so too. If none does, the leader that the
 * others agree on, because `--peers` may leave it out.
 */
async function findLeader(port: Port, members: readonly NodeId[]): Promise<NodeId | undefined> {
  const claimed = new Set<NodeId>()
  const named = new Set<NodeId | null>()
  const ask = async (id: NodeId): Promise<void> => {
    const reply = await port.call(id, { type: 'Members' }, attemptTimeoutMs)
    const result = (reply as Partial<ClientReply> | undefined)?.result
    if (result?.type === 'members') claimed.add(id)
    else if (result?.type === 'not-leader') named.add(result.leader)
  }
  await Promise.all(members.map(ask))
  const [leader, ...rivals] = claimed.size > 0 ? claimed : named
  return rivals.length === 0 ? (leader ?? undefined) : undefined
}
