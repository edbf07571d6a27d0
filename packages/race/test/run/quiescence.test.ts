import { expect, test } from 'vitest'
import { Actor } from '../../src/run/actor.ts'
import { Gate } from '../../src/run/gate.ts'
import { Profile } from '../../src/run/profile.ts'
import { Quiescence } from '../../src/run/quiescence.ts'
import { StepLog } from '../../src/run/step-log.ts'

/** A replica whose pollers take turns every 100 ms of a mocked clock. Each finds a row, and leaves it alone. */
function polling(shapes) {
  let now = 0
  const clock = { elapsed: () => now }
  const profile = new Profile(clock)
  const statements = shapes.map((shape) => ({ shape, kind: 'read', reads: [], writes: [] }))
  const connection = { queue: [] }
  const poll = (statement, count) =>
    gate.onDone({ connection, statement, reply: { type: 'rows', count, first: [] } })
  const next = async () => {
    now += 50
    if (now % 100 === 0) poll(statements[(now / 100) % statements.length], 1)
  }
  const run = {
    context: {
      clock,
      profile,
      settings: { requestTimeoutMs: 15_000, settleMs: 1_000, otherPorts: [443] },
    },
    actors: [],
    jobs: [],
    log: new StepLog(),
    wakeup: { count: 0, notify() {}, next },
    progressAt: 0,
  }
  const gate = new Gate(run, { isRunning: true, connections: [], isComputing: () => false })
  for (const statement of statements) {
    profile.recordBackground(statement, 'poller')
    poll(statement, 0)
    poll(statement, 1)
  }
  return { run, quiescence: new Quiescence(run, [gate]) }
}

test.each([[['jobs']], [['jobs', 'outbox']]])(
  'the pollers %j get their first wait, and do not prolong it',
  async (shapes) => {
    const { run, quiescence } = polling(shapes)
    expect(await quiescence.reach()).toBe(true)
    expect(run.context.clock.elapsed()).toBeGreaterThanOrEqual(600)
  },
)

test('a poller does not stall a run if its worker is known to think for longer than its period', async () => {
  const { run, quiescence } = polling(['jobs'])
  const { thinkTimes } = run.context.profile
  thinkTimes.recordSilence(run.actors[0].point, 600)
  thinkTimes.recordGap(run.actors[0].point, 'update jobs', 400)
  expect(await quiescence.reach()).toBe(true)
  expect(run.context.clock.elapsed()).toBeGreaterThanOrEqual(400)
})

test.each([false, true])(
  'a silent request is awaited for seconds only after a broken connection: %s',
  async (isBroken) => {
    const { run, quiescence } = polling(['jobs'])
    const request = new Actor('request', 0, run.actors[0].replica, 'POST /buy', run.context.clock)
    request.start()
    request.complete({ statement: { shape: 'SET lock' }, reply: { type: 'closed' } })
    request.broken = isBroken ? request.last : undefined
    run.actors.push(request)
    expect(await quiescence.reach()).toBe(true)
    expect(run.context.clock.elapsed() > 3_000).toBe(isBroken)
  },
)
