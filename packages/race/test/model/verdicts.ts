/** The properties of a verdict. */
import * as fc from 'fast-check'
import { expect } from 'vitest'
import { bruteForce } from './brute-force.ts'
import { searchModel } from './deployment.ts'
import { designs, shopOf, surroundings } from './shops.ts'

/** The defaults of a race file. */
const { bound, timeLimitMs, requestTimeoutMs, settleMs } = {
  bound: 2,
  timeLimitMs: 300_000,
  requestTimeoutMs: 15_000,
  settleMs: 2_000,
}
const costs = new Map()

/** A service is `neither` if its requests fail, or its responses differ from those of the serial orders. */
function truthOf(design, { hasInvariant = true }, costMax) {
  const { broken, failed, notSerial } = costs.getOrInsertComputed(
    JSON.stringify([design, costMax]),
    () => bruteForce(shopOf(design), costMax),
  )
  if (broken < Infinity) return 'racy'
  return Math.min(failed, hasInvariant ? Infinity : notSerial) === Infinity ? 'correct' : 'neither'
}

/** Searches a service, holds the verdict against brute force, and resolves with both. */
export async function expectSoundVerdict(design, around, machine) {
  const { verdict, finding, elapsedMs } = await searchModel(shopOf(design, around), machine)
  let truth = truthOf(design, around, bound)
  // The search makes some switches for free that brute force counts.
  if (truth === 'correct' && verdict === 'violated') truth = truthOf(design, around, 2 * bound)
  expect({ truth, verdict }).not.toEqual({ truth: 'racy', verdict: 'nothing-found' })
  expect({ truth, verdict }).not.toEqual({ truth: 'correct', verdict: 'violated' })
  // A failure that was found in time is replayed to the end.
  if (finding === undefined)
    expect(elapsedMs).toBeLessThan(timeLimitMs + settleMs + (machine.stall?.ms ?? 0))
  return { truth, verdict, elapsedMs }
}

function isAwaited({ carrier, delay }) {
  return !/thread$|polled|outbox|job/.test(carrier) && !/set|table/.test(delay)
}

/** A request or a listener may take `requestTimeoutMs`. Work for which nobody waits has only `settleMs`. */
export const stalled = fc.tuple(designs, surroundings).chain(([design, around]) => {
  const stall = fc.record({
    party: fc.constantFrom('replica 0', 'replica 1', 'service', 'servers', 'machine'),
    at: fc.integer({ min: 1, max: 200 }),
    ms: fc.integer({ min: 1, max: isAwaited(design) ? requestTimeoutMs - 4_000 : settleMs - 500 }),
  })
  return stall.map((one) => ({ design, around, stall: one }))
})

export async function expectStallIsHarmless({ design, around, stall }, machine) {
  const calm = await expectSoundVerdict(design, around, { ...machine, slowRequests: 0 })
  const { verdict, elapsedMs } = await expectSoundVerdict(design, around, { ...machine, stall })
  // Time that is lost can be missing at the end.
  if (Math.max(elapsedMs, calm.elapsedMs) >= timeLimitMs) return
  // Nobody waits for a job or a thread, so nothing tells its query from a timer's copy. That may cost a doubt.
  const isAmbiguous = around.bystander?.type === 'same-statement' && !isAwaited(design)
  if (isAmbiguous && [verdict, calm.verdict].includes('undecided')) return
  expect(verdict).toBe(calm.verdict)
}
