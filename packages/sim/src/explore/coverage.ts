/** Says in words what searches have covered, and what they have left out. */
import type { Verdict } from '@lockstep/process'
import { counted } from '@lockstep/process/internal'
import type { Exploration, SearchSummary, SwarmSummary } from './exploration.ts'
import { totalOf } from './search-set.ts'

/** The bounds of every search, with their nouns in the singular and the plural. */
const nouns: Readonly<Record<string, readonly [one: string, many: string]>> = {
  nodes: ['node', 'nodes'],
  crashes: ['crash', 'crashes'],
  lostDisks: ['lost disk', 'lost disks'],
  partialWrites: ['crash between writes', 'crashes between writes'],
  stalls: ['stalled disk', 'stalled disks'],
  hangUps: ['closed connection', 'closed connections'],
  partitions: ['partition', 'partitions'],
  cuts: ['cut', 'cuts'],
  overlaps: ['overlap of requests', 'overlaps of requests'],
  delays: ['late message', 'late messages'],
  duplicates: ['duplicated message', 'duplicated messages'],
}

const list = new Intl.ListFormat('en-GB')

const behaviours = {
  overlaps: 'requests that begin while the messages of another are in flight',
  delays: 'single messages that are late or lost, and one-way cuts',
  stalls: 'events that happen while a node waits for its disk',
  duplicates: 'duplicated messages',
  partialWrites: 'crashes that keep a part of the unsynced writes',
}

/** The behaviours that none of these searches has covered. */
export function leftOutBy(searches: readonly SearchSummary<unknown>[]): readonly string[] {
  const missing = Object.entries(behaviours).flatMap(([name, text]) => {
    if (searches.some((one) => provenAmount(one, name) > 0)) return []
    const isOff = searches.every(({ bounds }) => bounds[name] === 0)
    return `${text} (${isOff ? `${name}=0` : 'none happened'})`
  })
  return [
    ...missing,
    ...(searches.length > 1 ? ['runs that need the bounds of several searches at once'] : []),
    'the passing of time: any timer that is set may fire',
    'other random draws',
    'state outside of the processes, such as the variables of a module',
    "liveness, and the lab's invariants and checkers of histories: a search has its own judge",
  ]
}

/** How much of a bound some run has used; 0 if no such event had an effect. */
function provenAmount({ reached, happened }: SearchSummary<unknown>, name: string): number {
  return happened?.[name] === 0 ? 0 : (reached[name] ?? Infinity)
}

/** The verdict of searches that found no violation. A swarm proves nothing, so it only adds to its text. */
export function verdictOf(
  searches: readonly SearchSummary<unknown>[],
  swarm: SwarmSummary | undefined,
  limit: Exploration['limit'],
  unreached: readonly string[],
): Verdict {
  const text = [
    exhaustiveText(searches, limit),
    ...(unreached.length > 0 ? [`It never reached ${unreached.join(', ')}`] : []),
    ...(swarm === undefined ? [] : [swarmText(swarm)]),
  ].join('. ')
  return limit === undefined && unreached.length === 0
    ? { is: 'holds', text }
    : { is: 'unknown', by: 'explore', text }
}

function swarmText({ runs, unknown }: SwarmSummary): string {
  const decided = runs - (unknown?.runs ?? 0)
  return decided === 0
    ? 'The swarm decided no run'
    : `The swarm found no violation in ${counted(decided, 'run')}, which is not a proof`
}

function exhaustiveText(
  searches: readonly SearchSummary<unknown>[],
  limit: Exploration['limit'],
): string {
  const { depth, states } = totalOf(searches)
  const unfinished = searches.filter(({ end }) => end !== 'exhausted').length
  const ended = searches.length === 1 ? 'the search' : `${unfinished} of them`
  return limit === undefined
    ? `Exhausted: no violation in ${states === 1 ? 'the one state' : `all ${states} states`} of ${coveredBy(searches)}`
    : `Complete up to depth ${depth}: no violation found in ${counted(states, 'state')} of ${coveredBy(searches)}. The limit of ${limit} ended ${ended}, so longer runs are not decided`
}

/** 'one search with up to 3 nodes and 1 crash'. It names only what has happened in some run. */
function coveredBy(searches: readonly SearchSummary<unknown>[]): string {
  const highest = (name: string): number =>
    Math.max(...searches.map((one) => provenAmount(one, name)))
  // The other bounds of a lab's own would make the sentence a table.
  const shared = Object.entries(searches[0]?.bounds ?? {})
    .filter(([name, bound]) => searches.every(({ bounds }) => bounds[name] === bound))
    .map(([name]) => name)
  const amounts = [...new Set([...Object.keys(nouns), ...shared])]
    .filter((name) => highest(name) > 0 && highest(name) < Infinity)
    .map((name) => amountOf(name, highest(name)))
  const subject =
    searches.length === 1
      ? 'one search with up to'
      : `${searches.length} searches that between them, but not all at once, have up to`
  const isSerial = searches.every(
    ({ bounds }) => bounds['overlaps'] === 0 && bounds['delays'] === 0,
  )
  const caveat = isSerial ? ', where requests never overlap in the network' : ''
  return `${subject} ${list.format(amounts)}${caveat}`
}

function amountOf(name: string, amount: number): string {
  const noun = Object.hasOwn(nouns, name) ? nouns[name]?.[amount === 1 ? 0 : 1] : undefined
  return noun === undefined ? `${name}=${amount}` : `${amount} ${noun}`
}
