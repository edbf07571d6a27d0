import {
  type ChangeOptions,
  type Configuration,
  membersOf,
  type MembershipOutcome,
  type MembershipStep,
  type TryStoreClient,
} from '@lockstep/raft'
import type { Command } from 'commander'
import { memberRows } from '@lockstep/raft/lab'
import { printDiagnostic, printJson, printLine, printTable } from '../terminal/output.ts'
import { nodeUrl, type Peers } from '../terminal/peers.ts'
import { exit, UsageError } from '../terminal/usage.ts'
import { type KvOptions, kvCommand, withStore } from './connection.ts'

interface AddOptions extends KvOptions {
  readonly learner?: boolean
}

/** Shows and changes the members of the cluster. */
export function addMembers(kv: Command): void {
  const member = kv.command('member').description('Shows and changes the membership.')
  kvCommand(member, 'list', 'Lists the voters and learners.', 'member list').action(list)
  kvCommand(
    member,
    'add <node>',
    "Adds a node that was started with 'lockstep node --join' as a learner, and promotes it once it has nearly caught up. Repeat it to go on after a timeout.",
    'member add n4 10.0.0.4:7001',
  )
    .argument('<address>', 'where the other nodes and the clients reach it', nodeUrl)
    .option('--learner', 'do not promote it')
    .action(add)
  const step = (type: 'promote' | 'demote' | 'remove', text: string): Command =>
    kvCommand(member, `${type} <node>`, text, `member ${type} n4`).action(
      (id: string, options: KvOptions) => changeBy({ type, id }, options),
    )
  step('promote', 'Promotes a learner to a voter once it has nearly caught up.')
  step('demote', 'Makes a voter a learner.')
  step('remove', 'Removes a member. Its process keeps running until you stop it.')
}

async function list(options: KvOptions): Promise<void> {
  await withStore(options, async (store, { urls }) => {
    const outcome = await store.members()
    const members = outcome.type === 'ok' ? outcome.value : undefined
    if (options.json === true) printJson(members ?? null)
    else if (members === undefined) printLine('No leader answered in time.')
    else printMembers(members, urls)
    process.exitCode = members === undefined ? exit.unexpected : exit.expected
  })
}

async function add(id: string, address: string, options: AddOptions): Promise<void> {
  await withStore(options, async (store, { urls }) => {
    const members = await store.members()
    if (members.type !== 'ok') return report(members, urls, options)
    const isMember = membersOf(members.value).includes(id)
    if (isMember && (addressesOf(members.value, urls)[id] ?? address) !== address) {
      throw new UsageError(`${id} is a member already, at another address. Remove it first.`)
    }
    const patience = { patienceMs: options.timeout }
    const added = await ensureMember(store, id, address, patience)
    if (added.type !== 'ok' || options.learner === true || added.value.voters.includes(id)) {
      return report(added, urls, options)
    }
    const promoted = await store.changeMembership({ steps: [{ type: 'promote', id }] }, patience)
    report(promoted, urls, options)
    if (promoted.type === 'ok') return
    printDiagnostic(
      `${id} is a learner. Check that it runs at ${address} with --join, and add it again.`,
    )
  })
}

/**
 * Adds a learner, unless the node is a member. The leader's list cannot tell, because it includes a change that is
 * not committed and may yet be lost. But the leader refuses with `already-a-member` only after the commit.
 */
export async function ensureMember(
  store: TryStoreClient,
  id: string,
  address: string,
  options: ChangeOptions,
): Promise<MembershipOutcome> {
  const steps = [{ type: 'add-learner', id, address }] as const
  const outcome = await store.changeMembership({ steps }, options)
  const isMember = outcome.type === 'failed' && outcome.code === 'already-a-member'
  return isMember ? store.members() : outcome
}

async function changeBy(step: MembershipStep, options: KvOptions): Promise<void> {
  await withStore(options, async (store, { urls }) => {
    const outcome = await store.changeMembership({ steps: [step] }, { patienceMs: options.timeout })
    report(outcome, urls, options)
  })
}

function report(outcome: MembershipOutcome, urls: Peers, { json }: KvOptions): void {
  process.exitCode = outcome.type === 'ok' ? exit.expected : exit.unexpected
  if (outcome.type === 'ok') {
    if (json === true) printJson({ type: 'ok', members: outcome.value })
    else printMembers(outcome.value, urls)
    return
  }
  const code = outcome.type === 'failed' ? outcome.code : 'unknown'
  if (json === true) printJson({ type: 'failed', code, text: outcome.text })
  else printLine(outcome.text)
}

function printMembers(members: Configuration, urls: Peers): void {
  printTable(memberRows(members, addressesOf(members, urls)))
}

/** The log has the addresses of the members that joined later, and these take precedence. */
function addressesOf({ addresses }: Configuration, urls: Peers): Peers {
  return { ...urls, ...Object.fromEntries(addresses.map(({ id, address }) => [id, address])) }
}
