/** The properties of a verdict. Each takes a design, its surroundings and a machine. */
import { expect } from 'vitest'
import { bruteForce } from './brute-force.ts'
import { searchModel } from './deployment.ts'
import { shopOf } from './shops.ts'

const bound = 2
const timeLimitMs = 300_000
/** A run that the limit ends must still be cleaned up. */
const cleanupMs = 3_000
const costs = new Map()

/** A race that needs one preemption more than the bound makes a service neither `racy` nor `correct`. */
export function truthOf(design, { hasInvariant = true }) {
  const { broken, failed, notSerial } = costs.getOrInsertComputed(JSON.stringify(design), () =>
    bruteForce(shopOf(design), bound + 1),
  )
  if (broken <= bound) return 'racy'
  return Math.min(broken, failed, hasInvariant ? Infinity : notSerial) === Infinity
    ? 'correct'
    : 'neither'
}

/** Searches a service, holds the verdict against the truth, and resolves with both. */
export async function expectSound(design, surroundings, machine) {
  const truth = truthOf(design, surroundings)
  const { verdict, doubts, finding, elapsedMs } = await searchModel(
    shopOf(design, surroundings),
    machine,
  )
  expect([truth, verdict]).not.toEqual(['racy', 'nothing-found'])
  expect([truth, verdict]).not.toEqual(['correct', 'violated'])
  // A failure that was found in time is replayed to the end.
  if (finding === undefined)
    expect(elapsedMs).toBeLessThan(timeLimitMs + cleanupMs + (machine.stall?.ms ?? 0))
  return { truth, verdict, codes: doubts.map(({ code }) => code) }
}
