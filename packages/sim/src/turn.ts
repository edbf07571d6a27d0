import { platform } from '@lockstep/process/internal'

/** Waits for one macrotask, so that all pending microtasks have run. */
export type Turn = () => Promise<void>

type Platform = Pick<typeof platform, 'setImmediate' | 'MessageChannel'>
type Channel = InstanceType<NonNullable<Platform['MessageChannel']>>

/** The number of turns scheduled at once, which is cheaper than one by one. */
const BATCH = 64

/**
 * The macrotask of the platform: `setImmediate` where there is one (Node), else a message channel
 * (browsers). Guessing a number of microtasks instead gives runs that are plausible and wrong.
 */
export function platformTurn(globals: Platform = platform): Turn {
  const { setImmediate: immediate, MessageChannel: Channel } = globals
  if (immediate !== undefined) return turnsInBatches(byImmediates(immediate))
  if (Channel === undefined) {
    throw new Error('this platform has neither setImmediate nor MessageChannel')
  }
  return turnsInBatches(byListeners(new Channel()))
}

/** Returns a function that starts one batch. A batch calls `take` many times, and then `end`. */
type Batching = (take: () => void, end: () => void) => () => void

/** Serves many turns in one iteration of the event loop. */
function turnsInBatches(batching: Batching): Turn {
  let waiting: (() => void)[] = []
  let isScheduled = false
  const take = (): void => {
    if (waiting.length === 0) return
    const ready = waiting
    waiting = []
    for (const resolve of ready) resolve()
  }
  const schedule = batching(take, () => {
    isScheduled = false
    take()
  })
  return () =>
    new Promise((resolve) => {
      waiting.push(resolve)
      if (isScheduled) return
      isScheduled = true
      schedule()
    })
}

/** Node drains its microtask queue after each immediate, but polls for I/O only once per iteration. */
function byImmediates(immediate: NonNullable<Platform['setImmediate']>): Batching {
  return (take, end) => () => {
    for (let i = 1; i < BATCH; i++) immediate(take)
    immediate(end)
  }
}

/**
 * A browser empties its microtask queue after every listener of an event (HTML, 'clean up after running
 * script'), so one message serves a whole batch. Where a platform does not, the later listeners find nobody
 * waiting, and each turn takes a message of its own.
 */
function byListeners({ port1, port2 }: Channel): Batching {
  return (take, end) => {
    for (let i = 1; i < BATCH; i++) port1.addEventListener?.('message', () => take())
    port1.onmessage = end
    return () => port2.postMessage(0)
  }
}
