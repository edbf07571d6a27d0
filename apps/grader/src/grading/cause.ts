/** Finds what a violation depends on, by running its scenario again without one kind of fault at a time. */
import type { Fact, TimedFault, TraceEvent } from '@lockstep/process'
import type { Run, Scenario } from '@lockstep/sim'
import { sayNote } from '../sentences.ts'
import type { ObservedRun } from './examine.ts'
import type { Report } from './report.ts'

type Cause = Pick<Report, 'why' | 'note'>
type Passes = (scenario: Scenario) => Promise<boolean>

/** A crash, with what its node had done since its start. */
interface Crash {
  readonly event: TraceEvent
  readonly startStep: number
  /** The step of the first write that it lost. */
  readonly lostStep: number | undefined
  /** Whether the node sent anything after that write. */
  readonly hasTold: boolean
  /** Whether the write before that one survived without a sync. */
  readonly isTorn: boolean
}

const lossKinds: readonly TimedFault['do'][] = ['lose', 'cut', 'partition', 'isolate']

/** The reason for a violation, or `undefined` if no second run bears one out. */
export async function causeOf(observed: ObservedRun, passes: Passes): Promise<Cause | undefined> {
  const { scenario } = observed.run
  // A schedule decides every event itself, so there is no fault to leave out.
  if (scenario.schedule !== undefined) return undefined
  const passesWithout = (some: readonly TimedFault[]): Promise<boolean> =>
    passes({ ...scenario, faults: scenario.faults.filter((one) => !some.includes(one)) })
  if (scenario.faults.length === 0 || !(await passesWithout(scenario.faults))) {
    return (await needsOverlap(observed.run, passes))
      ? triggeredBy({ say: 'overlapping' })
      : undefined
  }
  const ofCrash = await crashCauseOf(observed, passes)
  if (ofCrash !== undefined) return ofCrash
  const delays = scenario.faults.filter((one) => one.do === 'slow')
  const [delay] = delays
  if (delay !== undefined && (await passesWithout(delays))) {
    const { from: node, to: peer, by, at } = delay
    return triggeredBy({ say: 'late-message', node, peer, by, ms: Math.round(at) })
  }
  const holds = scenario.faults.filter((one) => one.do === 'hold')
  if (holds.length > 0 && (await passesWithout(holds))) return triggeredBy({ say: 'held-messages' })
  const losses = scenario.faults.filter((one) => lossKinds.includes(one.do))
  if (losses.length === 0 || !(await passesWithout(losses))) return undefined
  const by = Math.ceil(Math.max(...losses.map((one) => one.for ?? scenario.healMs - one.at)))
  const ms = Math.round(Math.min(...losses.map(({ at }) => at)))
  return triggeredBy({ say: 'lost-messages', by, ms })
}

async function crashCauseOf(
  { run, calls }: ObservedRun,
  passes: Passes,
): Promise<Cause | undefined> {
  const crashes = crashesOf(run)
  const blame = (say: string, { event, startStep }: Crash, fromStep = startStep): Cause => {
    const { node = '', at, step: crashStep } = event
    const reply = calls.findLast(
      ({ fact, step }) => fact['node'] === node && step >= fromStep && step <= crashStep,
    )
    const { client: _client, ...note } = reply ?? {}
    return {
      ...because({ say, node, ms: Math.round(at / 1_000) }),
      ...('fact' in note && { note }),
    }
  }
  const { scenario } = run
  for (const crash of crashes.filter(({ hasTold, isTorn }) => hasTold || isTorn).slice(0, 5)) {
    if (!(await passes(keepingWrites(run, crash.event.node ?? '', crashes)))) continue
    return blame(crash.hasTold ? 'lost-writes' : 'torn-writes', crash, crash.lostStep)
  }
  const [first] = crashes
  if (first === undefined) return undefined
  const told = crashes.find(({ hasTold }) => hasTold)
  if (told !== undefined && (await passes(keepingWrites(run, undefined, crashes))))
    return blame('lost-writes', told, told.lostStep)
  const faults = scenario.faults.filter((one) => one.do !== 'crash')
  if (!(await passes({ ...scenario, faults }))) return undefined
  // A crash also interrupts operations and changes quorums, so it does not show that anything had to be durable.
  const forgotten = blame('lost-memory', first)
  const usesDisk = [...run.trace.events()].some(({ kind }) => kind === 'append')
  if (!usesDisk && forgotten.note !== undefined) return forgotten
  const { node = '', at } = first.event
  return triggeredBy({ say: 'crashed', node, ms: Math.round(at / 1_000) })
}

/** The same scenario, in which the crashes of one node, or of all, lose no write. The others lose what they lost. */
function keepingWrites(
  { scenario }: Run,
  only: string | undefined,
  crashes: readonly Crash[],
): Scenario {
  const forced = { ...scenario.forced }
  const counts = new Map<string, number>()
  for (const { node = '' } of crashes.map(({ event }) => event)) {
    if (only !== undefined && node !== only) continue
    // A crash draws whether it loses all writes, and if not, which share it keeps.
    const count = counts.get(node) ?? 0
    forced[`crash ${node}#${count}`] = 1
    forced[`crash ${node}#${count + 1}`] = 1 - 1e-9
    counts.set(node, count + 2)
  }
  return { ...scenario, forced }
}

function crashesOf({ trace }: Run): readonly Crash[] {
  const crashes: Crash[] = []
  const sinceStart = new Map<string | undefined, TraceEvent[]>()
  for (const event of trace.events()) {
    if (event.kind === 'start') sinceStart.set(event.node, [])
    const events = sinceStart.get(event.node) ?? []
    events.push(event)
    if (event.kind !== 'crash') continue
    const writes = events.filter(({ kind }) => kind === 'append')
    const lost = event.value > 0 ? writes.at(-event.value) : undefined
    const kept = lost && writes.at(-event.value - 1)
    const synced = events.findLast(({ kind }) => kind === 'sync')?.value ?? -1
    crashes.push({
      event,
      startStep: events[0]?.step ?? 0,
      lostStep: lost?.step,
      hasTold: events.some(({ kind, row }) => kind === 'send' && row > (lost?.row ?? Infinity)),
      isTorn: kept !== undefined && kept.value > synced,
    })
  }
  return crashes
}

/** Whether the run fails without any fault, and passes if one client makes all its requests. */
async function needsOverlap({ scenario }: Run, passes: Passes): Promise<boolean> {
  const { net, work, forced, healMs } = scenario
  const isCalm = net.loss === 0 && net.duplicate === 0 && Object.keys(forced).length === 0
  if (!isCalm || work.script.length < 2) return false
  const script = work.script
    .toSorted(([, one], [, other]) => one - other)
    .map(([, atMs, op]) => [0, atMs, op] as const)
  const longer = healMs + 200 * script.length
  return passes({ ...scenario, faults: [], work: { ...work, script }, healMs: longer })
}

function triggeredBy(fault: Fact): Cause {
  return because({ say: 'trigger', fault })
}

function because(fact: Fact): Cause {
  return { why: { en: sayNote(fact, 'en'), zh: sayNote(fact, 'zh') } }
}
