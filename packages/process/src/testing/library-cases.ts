import { setImmediate } from 'node:timers/promises'
import { systemClock } from '@lockstep/process'
import { LockstepError, messageOf } from '@lockstep/process/async'
import type { ObservedEvent } from '@lockstep/process/observe'
import type { Library, LibraryInstance, LibrarySetup } from './library.ts'
import { retainedBytes, watchingHandles } from './resources.ts'
import { WatchedClock } from './watched-clock.ts'

/** One conformance test for a library. */
export interface LibraryCase {
  /** The test title. */
  readonly name: string
  /** Rejects with an `Error` that says what is wrong. */
  readonly run: () => Promise<void>
}

/** The smallest leak, a number in an array, takes 8 bytes. An entry of a map or a listener takes over 32. */
const bytesPerOperationMax = 16
/** Room for caches that fill up once, and for code that the engine compiles meanwhile. */
const fixedBytesMax = 500_000
/** More sleeps than any library needs to notice an outage and to begin retrying. */
const sleepsSkipped = 50
/** How long sockets may take to close. On a busy machine that is far more than a few turns of the event loop. */
const closingMsMax = 3_000
/** An outage lasts this many sleeps, and may log this many lines. */
const outageSleeps = 200
const outageLinesMax = 20
/** Compiled code and caches stop growing, and a leak does not. So it must show in each of these runs. */
const leakRunsMax = 3

/**
 * The conformance tests that every library must pass, so that a user who knows one package knows them all.
 * `operations` is the length of the run that looks for leaks.
 *
 * @example
 * test.each(libraryCases(library))('$name', ({ run }) => run())
 */
export function libraryCases(library: Library, operations = 100_000): readonly LibraryCase[] {
  const observed: LibraryCase = {
    name: 'an observer that throws or rejects does no harm',
    run: () => survivesObservers(library),
  }
  const reporting: LibraryCase = {
    name: 'an Observer gets its events, and an outage logs only a few',
    run: () => reportsEvents(library),
  }
  const signalling: LibraryCase = {
    name: 'its signals work with fetch',
    run: () => hasRealSignals(library),
  }
  return [
    ...library.numbers.map((name) => ({
      name: `a bad or misspelt ${name} is refused at construction`,
      run: () => refusesBad(library, name),
    })),
    ...(library.hasSignals === true ? [signalling] : []),
    { name: 'nothing keeps the program running after `await using`', run: () => closes(library) },
    { name: 'nothing retries after it is closed', run: () => endsRetries(library) },
    ...(library.isObserved === true ? [observed] : []),
    ...(library.hasEvents === true ? [reporting] : []),
    {
      name: `${operations.toLocaleString('en')} operations leak no listener, timer or key`,
      run: () => leaksNothing(library, operations),
    },
  ]
}

function assertTrue(isTrue: boolean, problem: string): void {
  if (!isTrue) throw new Error(problem)
}

async function dispose({ closable }: LibraryInstance): Promise<void> {
  if (closable === undefined) return
  assertTrue(Symbol.asyncDispose in closable, 'the library has no Symbol.asyncDispose')
  await (closable as AsyncDisposable)[Symbol.asyncDispose]()
}

/** Always closes the library at the end, which must be harmless if the work has closed it already. */
async function using(
  library: Library,
  setup: Partial<Omit<LibrarySetup, 'clock'>>,
  work: (instance: LibraryInstance, clock: WatchedClock) => Promise<void>,
): Promise<void> {
  const clock = new WatchedClock()
  const instance = await library.open({ clock, options: {}, observe: () => undefined, ...setup })
  try {
    await work(instance, clock)
  } finally {
    try {
      await dispose(instance)
    } finally {
      await instance.end?.()
    }
  }
}

async function refusesBad(library: Library, name: string): Promise<void> {
  const misspelt = name.slice(0, -1) + name.slice(-1).toUpperCase()
  for (const [key, value] of [
    [name, Number.NaN],
    [name, -1],
    [misspelt, 1_000],
  ] as const) {
    const error: unknown = await using(library, { options: { [key]: value } }, async () => {}).then(
      () => undefined,
      (thrown: unknown) => thrown,
    )
    assertTrue(error !== undefined, `${key}: ${value} was accepted`)
    assertTrue(
      error instanceof LockstepError && error.kind === 'invalid' && error.message.includes(name),
      `${key}: ${value} needs a LockstepError of kind 'invalid' that names ${name}, not: ${messageOf(error)}`,
    )
  }
}

function hasRealSignals(library: Library): Promise<void> {
  return using(library, {}, async (instance) => {
    const signals = (await instance.signals?.()) ?? []
    assertTrue(signals.length > 0, 'the library has `hasSignals`, and hands out none')
    for (const signal of signals) {
      assertTrue(signal instanceof AbortSignal, 'a signal is not an AbortSignal')
      // `fetch` makes this request before it uses the network.
      const request = new Request('http://localhost/', { signal: signal as AbortSignal })
      assertTrue(
        request.signal.aborted === (signal as AbortSignal).aborted,
        'fetch misreads a signal',
      )
    }
  })
}

function closes(library: Library): Promise<void> {
  return watchingHandles(async (alive) => {
    await using(library, {}, async (instance) => void (await instance.operate(0)))
    const untilMs = systemClock.elapsed() + closingMsMax
    while (alive().length > 0 && systemClock.elapsed() < untilMs) await setImmediate()
    assertTrue(alive().length === 0, `these keep the program running: ${alive().join(', ')}`)
  })
}

function endsRetries(library: Library): Promise<void> {
  return using(library, {}, async (instance, clock) => {
    await instance.operate(0)
    const requests = (await instance.outage?.()) ?? (() => 0)
    await clock.skip(3)
    // Closing may wait for the timeout of a last request.
    const closing = { isDone: false }
    const closed = dispose(instance).finally(() => (closing.isDone = true))
    closed.catch(() => undefined)
    while (!closing.isDone) await clock.skip(1)
    await closed
    await setImmediate()
    const before = requests()
    await clock.skip(sleepsSkipped)
    assertTrue(requests() === before, `${requests() - before} requests were sent after close`)
    assertTrue(clock.sleeping === 0, 'a timer is set again and again after close')
  })
}

async function survivesObservers(library: Library): Promise<void> {
  const failure = new Error('a planted failure')
  const observers = [
    (): never => {
      throw failure
    },
    (): Promise<never> => Promise.reject(failure),
  ]
  for (const fail of observers) {
    let calls = 0
    let unhandled = 0
    const observe = (): unknown => {
      calls++
      return fail()
    }
    const count = (): void => void unhandled++
    process.on('unhandledRejection', count)
    await using(library, { observe }, async (instance) => {
      for (let index = 0; index < 3; index++) await instance.operate(index)
    })
      .then(() => setImmediate())
      .finally(() => process.off('unhandledRejection', count))
    assertTrue(calls > 0, 'no observer was called')
    assertTrue(unhandled === 0, "an observer's rejection would have ended the program")
  }
}

function reportsEvents(library: Library): Promise<void> {
  const events: ObservedEvent[] = []
  const observer = { onEvent: (event: ObservedEvent) => void events.push(event) }
  const logged = (): readonly string[] =>
    events.filter(({ level }) => level !== 'debug').map(({ name }) => name)
  return using(library, { options: { observer } }, async (instance, clock) => {
    // The first operation may meet a server that is starting.
    await instance.operate(0)
    await instance.operate(1)
    const before = logged().length
    await instance.operate(2)
    assertTrue(logged().length === before, `a success was logged: ${logged().join(', ')}`)
    await instance.outage?.()
    await clock.skip(outageSleeps)
    assertTrue(events.length > 0, 'the observer got no event')
    assertTrue(logged().length <= outageLinesMax, `an outage logged ${logged().length} lines`)
  })
}

function leaksNothing(library: Library, operations: number): Promise<void> {
  return using(library, {}, async (instance, clock) => {
    let count = 0
    const measureAfter = async (more: number): Promise<ResourceUsage> => {
      for (const end = count + more; count < end; count++) {
        await instance.operate(count)
        // Timers get their turn, so that leases are renewed.
        if (count % 100 === 0) await setImmediate()
      }
      return [await retainedBytes(), clock.sleeping, (await instance.keys?.()) ?? 0]
    }
    let before = await measureAfter(Math.ceil(operations / 10))
    for (let run = 1; ; run++) {
      const after = await measureAfter(operations)
      const leak = leakBetween(before, after, operations)
      if (leak === undefined) return
      assertTrue(run < leakRunsMax, leak)
      before = after
    }
  })
}

type ResourceUsage = readonly [bytes: number, timers: number, keys: number]

function leakBetween(
  before: ResourceUsage,
  after: ResourceUsage,
  operations: number,
): string | undefined {
  const [bytes, timers, keys] = [after[0] - before[0], after[1] - before[1], after[2] - before[2]]
  // Work in the background comes and goes, but does not grow with the operations.
  const slack = operations / 100
  if (timers > slack) return `${timers} timers were left behind`
  if (keys > slack) return `${keys} keys were left behind`
  if (bytes <= fixedBytesMax + operations * bytesPerOperationMax) return undefined
  return `each operation left ${Math.round(bytes / operations)} bytes behind`
}
