import type { Context, NodeId } from './context.ts'
import type { Message } from './message.ts'
import type { Build, Process, RecoveredState } from './process.ts'
import { Refusal } from './refusal.ts'

/** The runtime ('world') that the conformance cases drive. */
export interface WorldUnderTest {
  /**
   * Starts a process of that id. The first start finds an empty disk, a later one finds what the
   * disk kept.
   */
  start(id: NodeId, build: Build): Promise<void>
  /** Ends a process without warning. Unsynced writes may be lost. */
  kill(id: NodeId): Promise<void>
  /** Asks a process to finish, then shuts it down gracefully. */
  stop(id: NodeId): Promise<void>
  /** Lets the runtime run until `done` returns true. Rejects if that can no longer happen. */
  until(done: () => boolean): Promise<void>
}

/** One guarantee of the contract as a test. It needs a fresh runtime and rejects if the runtime violates it. */
export interface ConformanceCase {
  readonly name: string
  readonly run: (runtime: WorldUnderTest) => Promise<void>
}

/** The guarantees of every runtime to its processes: the doc comments of `Context` and `Process` as tests. */
export const conformance: readonly ConformanceCase[] = [
  { name: 'a process starts first of all, on an empty disk, as incarnation 1', run: startsFirst },
  { name: 'a message arrives, and says who sent it', run: delivers },
  { name: 'a message to an unknown id is dropped, and the next one arrives', run: dropsUnknown },
  { name: 'a message to oneself arrives in a later step', run: neverReenters },
  { name: 'appends get consecutive positions, and synced never goes back', run: appends },
  { name: 'sendOnceSynced waits until all earlier appends are durable', run: holdsBack },
  { name: 'a timer that is set twice fires once, and a cleared timer never fires', run: timers },
  { name: 'a flush follows each step, before time passes', run: flushes },
  { name: 'a restart finds what was synced, and appends after it', run: restarts },
  { name: 'a snapshot replaces the log before it', run: snapshots },
  { name: 'a snapshot that compacts the log is written beside it', run: compacts },
  { name: 'a stop waits until the process has finished', run: stopsFinished },
  { name: 'a stop waits for the disk, and sends the messages held back for it', run: stopsDurably },
  { name: 'a process without a stop method is stopped at once', run: stopsAtOnce },
  {
    name: 'peers hear that the connection of an ended process closed',
    run: hangsUp,
  },
  { name: 'a refusal ends the process, and its disk keeps what was synced', run: refuses },
  { name: 'clocks and draws give what they promise', run: clocks },
]

/** A process that records what happens to it and runs the case's own code in each step. */
class Probe implements Process {
  readonly context: Context
  readonly seen: string[] = []
  readonly syncs: number[] = []
  /** How many events the probe had seen at each flush. */
  readonly flushed: number[] = []
  readonly saved: RecoveredState<unknown, unknown>[] = []
  step: (event: string) => void = () => undefined
  /** Tells the runtime that this process has finished. */
  finished: () => void = () => undefined
  finishesAtOnce = true

  constructor(context: Context) {
    this.context = context
  }

  start(saved: RecoveredState<unknown, unknown>): void {
    this.saved.push(saved)
    this.#record('start')
  }

  receive(from: NodeId, message: Message): void {
    this.#record(`${from}: ${message.type}`)
  }

  timeout(timer: string): void {
    this.#record(`timeout ${timer}`)
  }

  hungUp(peer: NodeId): void {
    this.#record(`hang-up of ${peer}`)
  }

  synced(position: number): void {
    this.syncs.push(position)
    this.#record('synced')
  }

  flush(): void {
    this.flushed.push(this.seen.length)
  }

  stop(finished: () => void): void {
    this.finished = finished
    this.#record('stop')
    if (this.finishesAtOnce) finished()
  }

  view(): unknown {
    return this.seen
  }

  #record(event: string): void {
    this.seen.push(event)
    this.step(event)
  }
}

/** Starts a probe that runs `step` for every event, the start included. */
async function probe(
  runtime: WorldUnderTest,
  id: NodeId,
  step: (probe: Probe, event: string) => void = () => undefined,
): Promise<Probe> {
  let built: Probe | undefined
  await runtime.start(id, (context) => {
    const fresh = new Probe(context)
    fresh.step = (event) => step(fresh, event)
    built = fresh
    return fresh
  })
  await runtime.until(() => built?.seen[0] === 'start')
  if (built === undefined) throw new Error(`${id} was not built`)
  return built
}

function assertTrue(claim: boolean, text: string): void {
  if (!claim) throw new Error(text)
}

function assertEqual(found: unknown, expected: unknown, what: string): void {
  const [a, b] = [JSON.stringify(found), JSON.stringify(expected)]
  assertTrue(a === b, `${what}: expected ${b}, found ${a}`)
}

async function startsFirst(runtime: WorldUnderTest): Promise<void> {
  const { context, saved, seen } = await probe(runtime, 'n1')
  assertEqual([seen[0], context.id, context.incarnation], ['start', 'n1', 1], 'the first start')
  assertEqual(saved, [{ first: 0, entries: [] }], 'a fresh disk')
}

async function delivers(runtime: WorldUnderTest): Promise<void> {
  const n2 = await probe(runtime, 'n2')
  const n1 = await probe(runtime, 'n1', ({ context }, event) => {
    if (event === 'start') context.setTimer('go', 1)
    if (event === 'timeout go') {
      context.send('n2', { type: 'Hello' })
      context.setTimer('go', 50)
    }
  })
  await runtime.until(() => n2.seen.includes('n1: Hello'))
  assertEqual(n1.saved.length, 1, 'starts of n1')
}

async function dropsUnknown(runtime: WorldUnderTest): Promise<void> {
  const n1 = await probe(runtime, 'n1', ({ context }, event) => {
    if (event !== 'start') return
    context.send('n9', { type: 'Lost' })
    context.send('n1', { type: 'Found' })
  })
  await runtime.until(() => n1.seen.includes('n1: Found'))
}

async function neverReenters(runtime: WorldUnderTest): Promise<void> {
  const order: string[] = []
  const { seen } = await probe(runtime, 'n1', ({ context }, event) => {
    order.push(`begin ${event}`)
    if (event === 'start') context.send('n1', { type: 'First' })
    if (event === 'n1: First') context.send('n1', { type: 'Second' })
    order.push(`end ${event}`)
  })
  await runtime.until(() => seen.includes('n1: Second'))
  const events = ['start', 'n1: First', 'n1: Second']
  assertEqual(
    order,
    events.flatMap((event) => [`begin ${event}`, `end ${event}`]),
    'the order of steps',
  )
}

async function appends(runtime: WorldUnderTest): Promise<void> {
  const positions: number[] = []
  const { syncs } = await probe(runtime, 'n1', ({ context }, event) => {
    if (event === 'start' || event === 'timeout more') {
      for (let k = 0; k < 5; k++) positions.push(context.append({ k }))
      if (event === 'start') context.setTimer('more', 5)
    }
  })
  await runtime.until(() => syncs.at(-1) === 9)
  assertEqual(positions, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], 'positions')
  assertTrue(
    syncs.every((position, index) => position >= (syncs[index - 1] ?? 0)),
    `synced went back: ${syncs.join(', ')}`,
  )
}

async function holdsBack(runtime: WorldUnderTest): Promise<void> {
  let durable = -1
  let durableAtArrival: number | undefined
  await probe(runtime, 'n2', (_probe, event) => {
    if (event === 'n1: Held') durableAtArrival ??= durable
  })
  const n1 = await probe(runtime, 'n1', ({ context, syncs }, event) => {
    durable = syncs.at(-1) ?? -1
    if (event === 'start') context.setTimer('go', 1)
    if (event === 'timeout go') {
      context.append('entry')
      context.sendOnceSynced('n2', { type: 'Held' })
      context.setTimer('go', 50)
    }
  })
  await runtime.until(() => durableAtArrival !== undefined)
  assertTrue((durableAtArrival ?? -1) >= 0, 'a held message left before its append was durable')
  assertTrue(n1.seen.includes('synced'), 'synced was never called')
}

async function timers(runtime: WorldUnderTest): Promise<void> {
  const { seen } = await probe(runtime, 'n1', ({ context }, event) => {
    if (event !== 'start') return
    context.setTimer('twice', 5)
    context.setTimer('cleared', 5)
    context.setTimer('twice', 10)
    context.clearTimer('cleared')
    context.clearTimer('never set')
    context.setTimer('last', 60)
  })
  await runtime.until(() => seen.includes('timeout last'))
  assertEqual(seen, ['start', 'timeout twice', 'timeout last'], 'the timers that fired')
}

async function flushes(runtime: WorldUnderTest): Promise<void> {
  const after = new Map([
    ['start', 'first'],
    ['timeout first', 'second'],
    ['timeout second', 'third'],
  ])
  const { seen, flushed } = await probe(runtime, 'n1', ({ context }, event) => {
    const timer = after.get(event)
    if (timer !== undefined) context.setTimer(timer, 5)
  })
  await runtime.until(() => seen.includes('timeout third'))
  assertEqual(flushed.slice(0, 3), [1, 2, 3], 'the number of steps before each flush')
}

async function restarts(runtime: WorldUnderTest): Promise<void> {
  const before = await probe(runtime, 'n1', ({ context }, event) => {
    if (event !== 'start') return
    context.append('a')
    context.append('b')
    context.setTimer('from before', 30)
  })
  await runtime.until(() => before.syncs.at(-1) === 1)
  await runtime.kill('n1')
  const position: number[] = []
  const after = await probe(runtime, 'n1', ({ context }, event) => {
    if (event !== 'start') return
    position.push(context.append('c'))
    context.setTimer('later', 60)
  })
  await runtime.until(() => after.seen.includes('timeout later'))
  assertEqual(after.saved, [{ first: 0, entries: ['a', 'b'] }], 'what the disk kept')
  assertEqual(position, [2], 'the next position')
  assertEqual(after.context.incarnation, 2, 'the incarnation')
  assertTrue(!after.seen.includes('timeout from before'), 'a timer outlived its incarnation')
}

async function snapshots(runtime: WorldUnderTest): Promise<void> {
  const before = await probe(runtime, 'n1', ({ context }, event) => {
    if (event !== 'start') return
    for (const entry of ['a', 'b', 'c']) context.append(entry)
    context.saveSnapshot({ upTo: 'b' }, 2)
    context.append('d')
  })
  await runtime.until(() => before.syncs.at(-1) === 3)
  await runtime.kill('n1')
  const { saved } = await probe(runtime, 'n1')
  assertEqual(
    saved,
    [{ snapshot: { upTo: 'b' }, first: 2, entries: ['c', 'd'] }],
    'what the disk kept',
  )
}

const compactingIncarnations = 20

/** The log grows while the snapshot is written. The snapshot replaces only the entries before it. */
async function compacts(runtime: WorldUnderTest): Promise<void> {
  for (let incarnation = 0; incarnation < compactingIncarnations; incarnation++) {
    const { saved, syncs } = await probe(runtime, 'n1', ({ context, seen }, event) => {
      if (event === 'start') {
        context.append('a')
        context.append('b')
        context.compact({ upTo: 'a' }, 1)
      }
      const isLast = seen.filter((each) => each === event).length > 5
      if (event !== 'start' && (event !== 'timeout more' || isLast)) return
      context.append('more')
      context.setTimer('more', 5)
    })
    const [found] = saved
    const before = found?.entries.length ?? 0
    if (found?.snapshot !== undefined) {
      assertEqual(found.snapshot, { upTo: 'a' }, 'the snapshot that the disk kept')
      assertEqual(found.first, 1, 'the first position after the snapshot')
      assertEqual(found.entries[0], 'b', 'the first entry after the snapshot')
      return
    }
    assertEqual(found?.first, 0, 'the first position without a snapshot')
    await runtime.until(() => (syncs.at(-1) ?? 0) >= before + 7)
    await runtime.kill('n1')
  }
  throw new Error('no snapshot that compacts the log became durable')
}

/** Starts n1 and n2, and waits until a message of n1 reached n2. From then on n1 runs `step`. */
async function connected(
  runtime: WorldUnderTest,
  step: (probe: Probe, event: string) => void,
): Promise<{ readonly n1: Probe; readonly n2: Probe }> {
  const n2 = await probe(runtime, 'n2')
  const n1 = await probe(runtime, 'n1', (one, event) => {
    if (event === 'start' || event === 'timeout hello') {
      one.context.send('n2', { type: 'Hello' })
      one.context.setTimer('hello', 10)
    } else step(one, event)
  })
  await runtime.until(() => n2.seen.includes('n1: Hello'))
  return { n1, n2 }
}

async function stopsFinished(runtime: WorldUnderTest): Promise<void> {
  const { n1, n2 } = await connected(runtime, (one, event) => {
    if (event === 'stop') {
      one.finishesAtOnce = false
      one.context.setTimer('hand over', 30)
    } else if (event === 'timeout hand over') {
      one.context.send('n2', { type: 'Yours' })
      one.finished()
    }
  })
  await runtime.stop('n1')
  const steps = n1.seen.filter((event) => event === 'stop' || event === 'timeout hand over')
  assertEqual(steps, ['stop', 'timeout hand over'], 'the steps of n1')
  await runtime.until(() => n2.seen.includes('n1: Yours'))
}

async function stopsDurably(runtime: WorldUnderTest): Promise<void> {
  const { n2 } = await connected(runtime, ({ context }, event) => {
    if (event !== 'stop') return
    for (const entry of ['a', 'b', 'c']) context.append(entry)
    context.sendOnceSynced('n2', { type: 'Held' })
  })
  await runtime.stop('n1')
  await runtime.until(() => n2.seen.includes('n1: Held'))
  const { saved } = await probe(runtime, 'n1')
  assertEqual(saved, [{ first: 0, entries: ['a', 'b', 'c'] }], 'what the disk kept')
}

async function stopsAtOnce(runtime: WorldUnderTest): Promise<void> {
  await runtime.start('n1', (context) => ({
    start: () => void context.append('a'),
    receive: () => undefined,
    timeout: () => undefined,
    view: () => undefined,
  }))
  await runtime.stop('n1')
  const { saved, context } = await probe(runtime, 'n1')
  assertEqual(saved, [{ first: 0, entries: ['a'] }], 'what the disk kept')
  assertEqual(context.incarnation, 2, 'the incarnation')
}

async function hangsUp(runtime: WorldUnderTest): Promise<void> {
  const { n2 } = await connected(runtime, () => undefined)
  assertTrue(
    !n2.seen.includes('hang-up of n1'),
    'the connection to a running peer was reported as closed',
  )
  await runtime.kill('n1')
  await runtime.until(() => n2.seen.includes('hang-up of n1'))
}

async function refuses(runtime: WorldUnderTest): Promise<void> {
  const { n1, n2 } = await connected(runtime, ({ context }, event) => {
    if (event === 'n2: Leave') context.append('left')
    if (event !== 'synced') return
    context.setTimer('after the refusal', 0)
    throw new Refusal('unwanted', 'it was told to leave')
  })
  n2.step = (event) => {
    if (event === 'n1: Hello') n2.context.send('n1', { type: 'Leave' })
  }
  await runtime.until(() => n2.seen.includes('hang-up of n1'))
  assertEqual(n1.seen.at(-1), 'synced', 'the last step of n1')
  await runtime.kill('n1')
  const { saved } = await probe(runtime, 'n1')
  assertEqual(saved[0]?.entries[0], 'left', 'what the disk kept')
}

async function clocks(runtime: WorldUnderTest): Promise<void> {
  let elapsed = -1
  const { context, seen } = await probe(runtime, 'n1', (one, event) => {
    if (event === 'start') one.context.setTimer('tick', 20)
    if (event === 'timeout tick') elapsed = one.context.elapsed()
  })
  await runtime.until(() => seen.includes('timeout tick'))
  assertTrue(elapsed >= 19, `a timer of 20 ms fired after ${elapsed} ms`)
  assertTrue(
    Number.isInteger(elapsed) && Number.isInteger(context.wall()),
    'clocks read whole numbers',
  )
  const draws = Array.from({ length: 20 }, () => context.random('draw'))
  assertTrue(
    draws.every((drawn) => drawn >= 0 && drawn < 1),
    'a draw is not in [0, 1)',
  )
  assertTrue(new Set(draws).size > 10, 'draws of one label repeat')
}
