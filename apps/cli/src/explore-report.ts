import { counted } from '@lockstep/process/internal'
import type { Exploration, SearchSummary, SwarmSummary } from '@lockstep/sim'
import { labelled } from './terminal/output.ts'

/** The rows below the verdict: what the searches tried, and the rounds of a counterexample. */
export function explorationRows(result: Exploration, seconds: number): string[][] {
  const { counterexample, states, steps, depth, hidden, swarm } = result
  const hasRuns = swarm !== undefined && swarm.runs > 0
  return [
    ...searchRows(result),
    [
      'Search',
      `${counted(states, 'state')}, depth ${depth}, ${steps} steps, ${seconds.toFixed(1)} s`,
    ],
    ...(counterexample === undefined ? coverageRows(result) : []),
    ...labelled(
      'Not seen',
      hidden.map((what) => `${what}; such states count as different`),
    ),
    ...labelled('Swarm', hasRuns ? swarmLines(swarm) : []),
    ...labelled(
      'Rounds',
      (counterexample?.rounds ?? []).map((round, index) => `${index + 1}. ${round}`),
    ),
  ]
}

function searchRows({ bounds, config, searches = [], swarm }: Exploration): string[][] {
  if (swarm?.failingSeed !== undefined)
    return labelled('Found by', [
      `the swarm, with seed ${swarm.failingSeed}`,
      "It draws the faults of the lab's scenario, beyond the searches' bounds. --steps 0 leaves it out.",
    ])
  const finder = searches.find(({ end }) => end === 'counterexample')
  const space = [
    ['Bounds', pairsText(bounds)],
    ...labelled('Settings', Object.keys(config).length > 0 ? [pairsText(config)] : []),
  ]
  if (searches.length < 2) return space
  return finder === undefined
    ? labelled('Searches', searches.map(searchText))
    : [['Found by', `the search '${finder.name}'`], ...space]
}

function coverageRows({ searches = [], runs = 0, leavesOut }: Exploration): string[][] {
  const happened = new Map<string, number>()
  for (const [kind, count] of searches.flatMap((one) => Object.entries(one.happened ?? {})))
    happened.set(kind, count + (happened.get(kind) ?? 0))
  return [
    ['Happened', amountsText(Object.fromEntries(happened))],
    ...labelled('Left out', [...(runs > 0 ? ['by the exhaustive searches:'] : []), ...leavesOut]),
  ]
}

function swarmLines(swarm: SwarmSummary): string[] {
  const { firstSeed, steps, runs, operations, unknown, runsWithoutSuccess, happened } = swarm
  return [
    `${counted(runs, 'run')}, ${counted(operations, 'operation')}; repeat them with --seed ${firstSeed} --steps ${steps}`,
    `injected: ${amountsText(happened)}`,
    ...(unknown === undefined ? [] : [`${unknown.runs} undecided: ${unknown.text}`]),
    ...(runsWithoutSuccess > 0
      ? [`no operation succeeded in ${counted(runsWithoutSuccess, 'run')}`]
      : []),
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
