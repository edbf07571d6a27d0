import type { MembershipStep } from '@lockstep/raft'
import type { Command } from 'commander'
import { memberRows } from '@lockstep/raft/lab'
import { document, say, table } from '../terminal/output.ts'
import { exit } from '../terminal/usage.ts'
import { type KvOptions, kvCommand, withStore } from './connection.ts'
import { urlsOf } from '../terminal/running-cluster.ts'

/** Shows and changes the members of the cluster. */
export function addMembers(kv: Command): void {
  const member = kv.command('member').description('Shows and changes the membership.')
  kvCommand(member, 'list', 'Lists the voters and learners.', 'member list').action(list)
  const step = (type: 'promote' | 'demote' | 'remove', text: string): Command =>
    kvCommand(member, `${type} <node>`, text, `member ${type} n4`).action(
      (id: string, options: KvOptions) => changeBy({ type, id }, options),
    )
  step('promote', 'Promotes a learner to a voter once it has nearly caught up.')
  step('demote', 'Makes a voter a learner.')
  step('remove', 'Removes a member. Its process keeps running until you stop it.')
  kvCommand(kv, 'transfer <node>', 'Transfers leadership to a voter.', 'transfer n3').action(
    transfer,
  )
}

async function list(options: KvOptions): Promise<void> {
  await withStore(options, async (store, file) => {
    const outcome = await store.members()
    const members = outcome.type === 'ok' ? outcome.value : undefined
    if (options.json === true) document(members ?? null)
    else if (members === undefined) say('No leader answered in time.')
    else for (const line of table(memberRows(members, urlsOf(file)))) say(line)
    process.exitCode = members === undefined ? exit.unexpected : exit.expected
  })
}

async function changeBy(step: MembershipStep, options: KvOptions): Promise<void> {
  await withStore(options, async (store, file) => {
    const outcome = await store.changeMembership({ steps: [step] }, { patienceMs: options.timeout })
    process.exitCode = outcome.type === 'ok' ? exit.expected : exit.unexpected
    if (outcome.type !== 'ok') {
      const code = outcome.type === 'failed' ? outcome.code : 'unknown'
      if (options.json === true) document({ type: 'failed', code, text: outcome.text })
      else say(outcome.text)
      return
    }
    const { value: members } = outcome
    if (options.json === true) document({ type: 'ok', members })
    else for (const line of table(memberRows(members, urlsOf(file)))) say(line)
  })
}

async function transfer(to: string, options: KvOptions): Promise<void> {
  await withStore(options, async (store) => {
    const began = (await store.transferLeadership(to)).type === 'ok'
    if (options.json === true) document({ type: began ? 'ok' : 'failed', to })
    else if (began) say(`The leader transfers leadership to ${to}.`)
    else
      say(
        `No leader answered in time, or ${to} is not a voter, or leads already. See 'member list'.`,
      )
    process.exitCode = began ? exit.expected : exit.unexpected
  })
}
