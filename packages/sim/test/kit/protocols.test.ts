import { fc, test as property } from '@fast-check/vitest'
import { expect, test } from 'vitest'
import {
  answersAfterHeal,
  asyncProcess,
  calling,
  defineLab,
  drawnOperations,
  type Lab,
  type NodeProgram,
  run,
  type Scenario,
  swarm,
  swarmVerdict,
  uniqueAnswers,
} from '../../src/index.ts'

const labOf = (program: NodeProgram) =>
  defineLab({
    name: 'kit',
    build: (context, nodes) => asyncProcess(context, nodes, program),
    ...drawnOperations(({ node, index }) => ({ type: 'Do', node, id: index })),
    client: calling(),
    judges: [],
    demands: [answersAfterHeal],
  })

async function runOf(program: NodeProgram, more: Partial<Scenario>) {
  const lab = labOf(program)
  const work = { clients: 2, operations: 6, thinkMs: 100, timeoutMs: 5_000 }
  const one = await run(lab, { ...lab.scenario, work, healMs: 800, ...more } as never)
  return {
    ...one,
    values: one.history.flatMap((event) => (event.type === 'ok' ? [event.value] : [])),
  }
}

test('a run says what it judged, and not that invariants or final reads held which it has not', async () => {
  const said = async (lab: Lab, invariants = true) =>
    (await run(lab, lab.scenario, { invariants })).verdicts.map(({ fact }) => fact?.say)
  const bare: Lab = labOf((self) => self.on('Do', () => self.random()))
  const watched = { ...bare, invariants: () => ({ stepped: () => undefined }) }
  expect(await said(bare)).toEqual(['nothing-judged', 'progressed', 'clients-finished'])
  expect(await said({ ...bare, judges: [uniqueAnswers] })).toContain('nothing-threw')
  expect(await said(watched)).toContain('invariants-held')
  expect(await said(watched, false)).not.toContain('invariants-held')
  expect(swarmVerdict(await swarm(bare, bare.scenario, { firstSeed: 1, runs: 0 })).is).toBe(
    'unknown',
  )
})

const seed = fc.nat()
const options = { numRuns: 30 }

property.prop([seed], options)(
  'a quorum has replies of different nodes to its own request, whatever is lost, doubled or restarted',
  async (drawn) => {
    const { verdict, values } = await runOf(
      (self) => {
        self.on('Who', (body) => [self.id, body])
        self.on('Do', async ({ id }: { id: number }) => {
          const replies = await self.quorum<[string, number]>('Who', id)
          return new Set(replies.flatMap(([node, re]) => (re === id ? [node] : []))).size
        })
      },
      {
        seed: drawn,
        nodes: 5,
        net: { loss: 0.3, duplicate: 0.5, tailShare: 0.3, tailMs: 400 },
        faults: { everyMs: 30, kinds: { crash: 1 }, settings: false },
      },
    )
    expect([verdict.is, values]).toEqual(['holds', [3, 3, 3, 3, 3, 3]])
  },
)

property.prop([seed, fc.constantFrom(1, 700)], options)(
  'a synced value survives every crash, also across a snapshot',
  async (drawn, writes) => {
    let synced = 0
    const { verdict } = await runOf(
      (self) => {
        const count = self.durable('count', 0)
        const fixed = self.durable('fixed', false)
        if (count.value < synced || (synced > 0 && !fixed.value)) throw new Error('lost')
        if (!fixed.value) fixed.set(true)
        self.on('Do', async () => {
          for (let write = 0; write < writes; write++) count.set(count.value + 1)
          const written = count.value
          await self.sync()
          synced = Math.max(synced, written)
        })
      },
      {
        seed: drawn,
        nodes: 1,
        disk: { syncSpreadMs: 80 },
        faults: { everyMs: 60, kinds: { crash: 1 }, settings: false },
      },
    )
    expect(verdict.is).toBe('holds')
    expect(synced).toBeGreaterThan(0)
  },
)

test('a slow reply counts although the client has asked again, and silence does not hold', async () => {
  const slow = await runOf((self) => self.on('Do', () => self.sleep(700)), { faults: [] })
  expect(slow.values).toHaveLength(6)
  const silent = await runOf((self) => self.on('Do', () => new Promise(() => {})), { faults: [] })
  expect(silent.verdict).toMatchObject({ is: 'violated', by: 'progress' })
})

test('a call that gets no reply gives undefined, and a receiver cannot change what was sent', async () => {
  const { values } = await runOf(
    (self) => {
      self.on('Never', () => new Promise(() => {}))
      self.on('Change', (list: number[]) => void list.push(2))
      self.on('Do', async () => {
        const list = [1]
        return [
          await self.call(self.id, 'Change', list),
          list,
          (await self.call(self.id, 'Never', 0, 20)) === undefined,
        ]
      })
    },
    { faults: [] },
  )
  expect(values[0]).toEqual([null, [1], true])
})

test('an error after an await crashes the node, and is a violation', async () => {
  const { verdict } = await runOf(
    (self) => self.on('Do', () => self.sleep(1).then(() => Promise.reject(new Error('late')))),
    { faults: [] },
  )
  expect(verdict).toMatchObject({ by: 'no process throws', text: expect.stringContaining('late') })
})

test.each([
  [799, 'holds'],
  [800, 'holds'],
  [801, 'violated'],
])('with the heal at 800 ms, a request from %d ms that gets no answer: progress %s', (ms, is) => {
  const history = [
    { type: 'invoke', id: 1, at: ms * 1_000 },
    { type: 'info', id: 1, at: (ms + 500) * 1_000 },
  ]
  const scenario = { healMs: 800, work: { timeoutMs: 500 } }
  expect(answersAfterHeal.judge(history as never, scenario as never, 0).is).toBe(is)
})
