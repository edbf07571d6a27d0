import { expect } from 'vitest'

export const nothingFound = { verdict: 'nothing-found', doubts: [] }
export const violated = { verdict: 'violated' }
export const undecided = (code) => ({
  verdict: 'undecided',
  doubts: expect.arrayContaining([expect.objectContaining({ code })]),
})

/** The steps as `A select`, `B crash` and so on. */
export function outline(steps) {
  return steps
    .filter(({ type }) => type !== 'response')
    .map((step) => `${'ABCD'[step.actor]} ${step.statement?.text.split(' ')[0] ?? step.type}`)
}
