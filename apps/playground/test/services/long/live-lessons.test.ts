/** Plays lessons in the simulator, and on OS processes through the real server. The simulation is the oracle. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Semaphore } from '@lockstep/process/async'
import { finalReaderId, type Scenario, writeOut } from '@lockstep/sim'
import { Visitor } from '@lockstep/testing/visitor'
import { afterAll, beforeAll, type TestContext, test, vi } from 'vitest'
import { labNamed, labs } from '../../../src/areas.ts'
import { startServer } from '../../../src/server/server.ts'
import type { OperationCard, Rows } from '../../../src/session/protocol.ts'
import { type HeldRow, Page } from '../../session/page.ts'
import { editedLessons } from './edited-lessons.ts'
import { messagesWithoutFate } from './message-fates.ts'

const patience = { timeout: 300_000, interval: 100 }
const timeout = 1_200_000
/** Processes that boot take a core each. */
const clusters = new Semaphore(4)

const lessons = labs.flatMap((lab) =>
  [...lab.experiments, ...editedLessons.filter(({ scenario }) => scenario.lab === lab.name)].map(
    (lesson) => ({ ...lesson, lab }),
  ),
)
/** Snowflake ids, and long ids and tokens, contain the date. */
const dated = /(?<=snowflake .*→ ).*|(?=[\w-]*\d)[\w-]{10,}/g

let page = ''

beforeAll(async () => {
  page = await mkdtemp(join(tmpdir(), 'lockstep-test-'))
  await writeFile(join(page, 'index.html'), '<html data-session="worker">')
})

afterAll(() => rm(page, { recursive: true, force: true }))

/** Resolves with the host's page at the final verdict, or at the refusal. A sound run waits for the host's request. */
function playLive(scenario: Scenario, isSound: boolean, { expect }: TestContext): Promise<Visitor> {
  return clusters.run(async () => {
    const server = await startServer({ host: '127.0.0.1', port: 0, page, live: true })
    try {
      const host = await Visitor.connect(server.url)
      const until = (isMet: () => boolean) =>
        vi.waitUntil(() => {
          expect(host.latest.detached).toBeUndefined()
          return isMet()
        }, patience)
      if ((await host.ask({ type: 'go-live', scenario })).type === 'refused') return host
      await until(() =>
        host.rows.some(({ sentences }) =>
          sentences.some((one) => one[2]?.say === 'scenario-played'),
        ),
      )
      const played = host.nextRow
      if (isSound) await host.ask({ type: 'conclude' })
      await until(() => host.latest.judged?.live?.stage === 'final')
      await vi.waitFor(() => expect(messagesWithoutFate(host.rows, played)).toEqual([]), 60_000)
      return host
    } finally {
      await server.close()
    }
  })
}

/** When each message from before `endMs` was sent, and whether it arrived, in the time of the scenario. */
function fatesOf(batches: readonly Rows[], factor: number, endMs: number): string[] {
  const fates = new Map<number, string>()
  for (const { from, at, kind, node, peer, name, cause, ids, names } of batches) {
    for (const [i, what] of kind.entries()) {
      const ms = Math.floor(at[i] / factor / 1000 + 0.01)
      const ends = [ids[node[i]], ids[peer[i]]]
      if (what === 'send' && ms < endMs && !ends.includes(finalReaderId))
        fates.set(from + i, `${String(ms).padStart(5)} ms: ${names[name[i]]} ${ends.join(' → ')}`)
      else if (what === 'deliver' && fates.has(cause[i]))
        fates.set(cause[i], `${fates.get(cause[i])} arrives`)
    }
  }
  return [...fates.values()].toSorted()
}

/** When the first message was sent that reaches its receiver after a restart. No socket does that, so the runs part there. */
function firstAcrossRestart(rows: readonly HeldRow[]): number {
  const restarts = new Map<string | undefined, number>()
  for (const [row, { kind, node, at, cause }] of rows.entries()) {
    if (kind === 'start' && at > 0) restarts.set(node, row)
    if (kind === 'deliver' && cause < (restarts.get(node) ?? -1))
      return Math.floor(rows[cause].at / 1000)
  }
  return Number.POSITIVE_INFINITY
}

/** The operations that ended before `endMs`, with their answers. */
function answersOf(cards: readonly OperationCard[] = [], factor: number, endMs: number): string[] {
  return cards
    .filter(({ endedAt = Number.POSITIVE_INFINITY }) => endedAt / factor < endMs * 1000)
    .map(({ outcome, text }) => `${outcome}: ${text.replaceAll(dated, '…')}`)
    .toSorted()
}

test.concurrent.for(lessons)(
  'the lesson $id runs live as it does in the simulator',
  { timeout },
  async ({ lab, scenario, expect: expected }, context) => {
    const { expect } = context
    const { config, healMs, quietMs } = writeOut(lab, scenario)
    const { latest, rows, operations } = await playLive(scenario, expected.is === 'holds', context)
    expect(latest.refused?.text).toBe(lab.live?.refuses?.(config))
    if (latest.refused !== undefined) return
    const simulated = new Page()
    await simulated.run({ type: 'open', scenario })
    await simulated.end()
    const { messages, judged } = simulated

    const verdicts = [judged?.verdict, latest.judged?.verdict]
    expect(verdicts, latest.judged?.verdict.text).toMatchObject([expected, expected])
    const factor = latest.adjustments?.adjustments.find((one) => 'factor' in one)?.factor ?? 1
    // The simulation may end before its last messages arrive.
    const endMs = Math.min(healMs + quietMs - 50, firstAcrossRestart(simulated.rows))
    const simulatedRows = messages.flatMap((one) => (one.type === 'rows' ? one.rows : []))
    expect(fatesOf(rows, factor, endMs)).toEqual(fatesOf(simulatedRows, 1, endMs))
    expect(answersOf([...operations.values()], factor, endMs)).toEqual(
      answersOf(messages.findLast((one) => one.type === 'history')?.operations, 1, endMs),
    )
  },
)

test.concurrent('a run that misses the violation of its simulation is undecided', {
  timeout,
}, async (context) => {
  const { scenario } = labNamed('lock').experiments.find(({ id }) => id === 'lock-late-answer')
  // Only the simulator holds messages back.
  const faults = [{ at: 200, do: 'hold', from: 'redis', to: 'n1', for: 330 }]
  const { latest } = await playLive({ ...scenario, faults, quietMs: 100 }, false, context)
  context.expect(latest.judged?.verdict).toMatchObject({ is: 'unknown', by: 'one holder' })
})
