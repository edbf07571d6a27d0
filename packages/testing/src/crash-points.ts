import { type Build, type RecoveredState, Refusal, type TimedFault } from '@lockstep/process'
import { brokenContext, execute, type Lab, run, type Scenario, withServers } from '@lockstep/sim'

/** A write of a node: its number among that node's writes in the run, and its time. */
interface Write {
  readonly node: string
  readonly number: number
  readonly kind: string
  readonly atMs: number
}

/** How long a killed node stays down. */
const downMs = 20

const writeKinds = ['append', 'saveSnapshot', 'compact'] as const

/** The lab with servers that report each write after they have made it. */
function reporting(lab: Lab, onWrite: (node: string, number: number, kind: string) => void): Lab {
  const counts = new Map<string, number>()
  const wrap =
    (build: Build): Build =>
    (context) => {
      const writes = writeKinds.map((kind) => [
        kind,
        (written: unknown, keepFrom: number) => {
          const position = context[kind](written, keepFrom)
          const number = (counts.get(context.id) ?? 0) + 1
          counts.set(context.id, number)
          onWrite(context.id, number, kind)
          return position
        },
      ])
      return build(brokenContext(context, Object.fromEntries(writes)))
    }
  return withServers(lab, (scenario) =>
    lab
      .processes(scenario)
      .flatMap((one) => (one.is === 'node' ? [one] : []))
      .map(({ id, build, replacement = build }) => ({
        id,
        build: wrap(build),
        replacement: wrap(replacement),
      })),
  )
}

/**
 * The lab in which an operator recovers these nodes after their first crash. Each start until then runs the
 * recovery, which appends `recordsOf` the disk and exits. So one that was killed is run again.
 */
export function recovering(
  lab: Lab,
  ids: readonly string[],
  recordsOf: (saved: RecoveredState<unknown, unknown>, id: string) => Iterable<unknown>,
): Lab {
  const withRecovery = (build: Build): Build => {
    let isRecovered = false
    return (context) => {
      if (context.incarnation === 1 || isRecovered) return build(context)
      let last = -1
      return {
        start: (saved) => {
          for (const record of recordsOf(saved, context.id)) last = context.append(record)
        },
        synced: (position) => {
          isRecovered = position >= last
          if (isRecovered) throw new Refusal('recovered', 'recovered')
        },
        receive: () => {},
        timeout: () => {},
        view: () => ({}),
      }
    }
  }
  return withServers(lab, (scenario) =>
    lab
      .processes(scenario)
      .flatMap((one) => (one.is === 'node' ? [one] : []))
      .map((node) => (ids.includes(node.id) ? { ...node, build: withRecovery(node.build) } : node)),
  )
}

/** How a sweep goes on after each crash, and which writes it covers. */
export interface Sweep {
  readonly covers: (write: Write) => boolean
  /** More faults, from just after the crash. */
  readonly after?: (atMs: number) => readonly TimedFault[]
}

/** The covered writes, the marks of the run without a crash, and a line for each run that does not hold. */
export interface SweepResult {
  readonly writes: readonly Write[]
  readonly marks: ReadonlyMap<string, number>
  readonly failures: readonly string[]
}

/**
 * Runs a scenario once for each write, and kills the writer right after it: its disk has that write, and no
 * later one.
 */
export async function crashAfterEachWrite(
  lab: Lab,
  given: Scenario & { readonly faults: readonly TimedFault[] },
  sweep: Sweep,
): Promise<SweepResult> {
  const nodes = Array.from({ length: given.nodes }, (_, at) => `n${at + 1}`)
  // These draws make every crash keep all unsynced writes.
  const draws = nodes.flatMap((id) => Array.from({ length: 20 }, (_, at) => `crash ${id}#${at}`))
  const forced = { ...Object.fromEntries(draws.map((name) => [name, 0.9999])), ...given.forced }
  const scenario = { ...given, forced, disk: { ...given.disk, loseAll: 0 } }
  const all: Write[] = []
  const execution = execute(
    reporting(lab, (node, number, kind) =>
      all.push({ node, number, kind, atMs: execution.now / 1000 }),
    ),
    scenario,
  )
  await execution.advance()
  const { verdict, marks } = execution.finish()
  const failures = verdict.is === 'holds' ? [] : [`without a crash: ${verdict.text}`]
  const writes = all.filter((write) => write.atMs + downMs < given.healMs && sweep.covers(write))
  for (const write of writes) {
    const killing = reporting(lab, (node, number) => {
      if (node === write.node && number === write.number) throw new Refusal('killed', 'killed')
    })
    const { node, atMs } = write
    const restart: TimedFault = { do: 'restart', node, at: atMs + downMs }
    const faults = [...scenario.faults, restart, ...(sweep.after?.(atMs + 1) ?? [])]
    const { verdicts } = await run(killing, { ...scenario, faults }, { keeping: { rows: 'none' } })
    for (const one of verdicts) {
      if (one.is === 'holds') continue
      failures.push(`${node}, write ${write.number}: ${one.by}: ${one.text}`)
    }
  }
  return { writes, marks, failures }
}
