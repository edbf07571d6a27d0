/** What the tests of the table's rows share. */
import { nodes } from '@lockstep/testing/maelstrom/nodes'
import type { Peer } from '@lockstep/testing/maelstrom/peer'
import { expect } from 'vitest'
import { differenceOf } from '../../src/compatibility/notes.ts'
import type { RowName } from '../../src/compatibility/row-name.ts'
import { maelstromTable } from '../../src/compatibility/table.ts'
import { settingsOf, type TestOptions } from '../../src/options.ts'
import { scenarioOf } from '../../src/run/scenario.ts'
import { TestState } from '../../src/run/test-state.ts'
import { checkRun, type Overload } from '../../src/run/verdict.ts'
import { virtualRun } from '../virtual-run.ts'

export type Change = (peer: Peer, print: (line: string) => void) => void

/** Runs a right node with a change, and returns the rows whose notes the run gets. */
export async function runOf(options: TestOptions, change: Change = () => {}, overload?: Overload) {
  const brief = { nodeCount: 2, concurrency: 4, timeLimitMs: 1_000, rate: 30, recoveryMs: 300 }
  const { state, calls } = await virtualRun({ ...brief, ...options }, (peer, print) => {
    nodes[options.workload](peer, false)
    change(peer, print)
  })
  const verdict = checkRun(state, calls, overload)
  const { settings, usedServices, departures, programError } = state
  const notes = departures.notesOn({ settings, usedServices, calls, verdict })
  const names = Object.keys(maelstromTable.behaviours) as readonly RowName[]
  const rows = names.filter((name) => notes.some((note) => note.endsWith(differenceOf(name))))
  return { verdict, calls, notes, rows, programError }
}

/** A test that a run has this verdict and the row's note, and no other note that depends on the program. */
export function noted(
  is: string,
  ...run: Parameters<typeof runOf>
): (name: RowName) => Promise<void> {
  return async (name) => {
    const { verdict, rows } = await runOf(...run)
    const others = rows.filter((row) => row !== name && row !== 'kafka-requests')
    expect([verdict.is, rows.includes(name), others]).toEqual([is, true, []])
  }
}

/** The requests and faults of a test. */
export function planOf(options: TestOptions) {
  const state = new TestState(settingsOf({ timeLimitMs: 10_000, rate: 300, ...options }))
  const { work, faults } = scenarioOf(state)
  const script = work.script.map(([client, atMs, operation]) => ({ client, atMs, ...operation }))
  const requests = script.filter(({ isFinal }) => !isFinal).map(({ request }) => request)
  return { state, faults, script, requests }
}

export function shareOf<Item>(items: readonly Item[], is: (item: Item) => boolean): number {
  return items.filter(is).length / items.length
}

/** A node that answers every request of a type with these fields. */
export const answering =
  (type: string, fields: object): Change =>
  (peer) =>
    peer.on(type, () => fields)
