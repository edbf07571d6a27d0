import { counted } from '@lockstep/process/internal'
import type { Exploration, RandomSummary, SearchSummary } from '@lockstep/sim'
import { labelled } from './terminal/output.ts'

/** The rows below the verdict: what the searches tried, and the rounds of a counterexample. */
export function explorationRows(result: Exploration, seconds: number, seed: number): string[][] {
  const { counterexample, bounds, config, states, steps, depth, hidden } = result
  const { searches = [], random = [] } = result
  const all = [...searches, ...random]
  const finder = all.find(({ end }) => end === 'counterexample')
  const space = [
    ['Bounds', pairsText(bounds)],
    ...labelled('Settings', Object.keys(config).length > 0 ? [pairsText(config)] : []),
  ]
  const randomSteps = random.reduce((sum, one) => sum + one.steps, 0)
  const exhaustive =
    searches.length > 0 ? `${counted(states, 'state')}, depth ${depth}, ${steps} steps, ` : ''
  return [
    ...(all.length < 2 || finder === undefined
      ? []
      : [['Found by', `the search '${finder.name}'`]]),
    ...(searches.length === 1 || finder !== undefined
      ? space
      : labelled('Searches', searches.map(searchText))),
    ['Search', `${exhaustive}${seconds.toFixed(1)} s`],
    ...(counterexample === undefined ? coverageRows(result) : []),
    ...labelled('Repeat', randomSteps > 0 ? [`--seed ${seed} --steps ${randomSteps}`] : []),
    ...labelled(
      'Not seen',
      hidden.map((what) => `${what}; such states count as different`),
    ),
    ...labelled(
      'Rounds',
      (counterexample?.rounds ?? []).map((round, index) => `${index + 1}. ${round}`),
    ),
  ]
}

function coverageRows({ searches = [], random = [], leavesOut }: Exploration): string[][] {
  const happened = new Map<string, number>()
  for (const [kind, count] of searches.flatMap((one) => Object.entries(one.happened ?? {})))
    happened.set(kind, count + (happened.get(kind) ?? 0))
  const hasSwarm = random.some(({ name, runs }) => name === 'swarm' && runs > 0)
  const scope = hasSwarm && leavesOut.length > 0 ? ['by all searches but the swarm:'] : []
  return [
    ...labelled('Happened', searches.length > 0 ? [amountsText(Object.fromEntries(happened))] : []),
    ...random.flatMap((one) =>
      labelled(one.name === 'swarm' ? 'Swarm' : 'Random', randomLines(one)),
    ),
    ...labelled('Left out', [...scope, ...leavesOut]),
  ]
}

function randomLines({ runs, starts, undecided, reached, happened }: RandomSummary): string[] {
  const counts = [
    counted(runs, 'run'),
    ...(starts > 0 ? [`short searches from ${counted(starts, 'state')}`] : []),
    ...(undecided > 0 ? [`${undecided} undecided`] : []),
  ]
  return [
    counts.join(', '),
    ...(Object.keys(reached).length > 0 ? [`in one run up to: ${amountsText(reached)}`] : []),
    `happened: ${amountsText(happened)}`,
  ]
}

/** 'votes: exhausted, 1233 states; nodes=3 crashes=1'. */
function searchText({ name, end, depth, states, bounds }: SearchSummary): string {
  const ending = end === 'exhausted' ? end : `complete up to depth ${depth}`
  return `${name}: ${ending}, ${counted(states, 'state')}; ${amountsText(bounds)}`
}

function amountsText(amounts: Readonly<Record<string, number>>): string {
  return (
    pairsText(Object.fromEntries(Object.entries(amounts).filter(([, one]) => one > 0))) || 'nothing'
  )
}

function pairsText(values: object): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}=${String(value)}`)
    .join(' ')
}
