import { isInstalled, type ServerKind } from '@lockstep/servers'
import type { Operation, LoadDuration } from './load.ts'
import { median, medianRatio } from './rounds.ts'
import { type Load, type Round, Side } from './side.ts'
import type { StoreName } from './stores.ts'

/** One figure of two stores from the same run. */
export interface Comparison {
  readonly figure: string
  /** How many connections the operations used. */
  readonly connections: number | ''
  readonly outstanding: number | ''
  readonly ours: number
  /** `undefined` if the machine does not have the other store. */
  readonly theirs: number | undefined
  /** Ours divided by theirs. For a load this is the median of the ratios of its rounds. */
  readonly ratio: number | undefined
  /** How many cores other processes used meanwhile, as the mean of all rounds. */
  readonly foreign: number | ''
}

/** A single figure of both sides. */
export function compared(figure: string, ours: number, theirs: number | undefined): Comparison {
  const ratio = theirs === undefined ? undefined : ours / theirs
  return { figure, connections: '', outstanding: '', ours, theirs, ratio, foreign: '' }
}

/** Which loads to measure, and how often. */
export interface LoadsOptions extends LoadDuration {
  readonly outstanding: readonly number[]
  /** How many connections share the operations when they are pipelined. */
  readonly connections: number
  readonly keys: number
  /**
   * How often each load is measured. Before that it runs once without counting, so that both sides
   * are warm.
   */
  readonly rounds: number
}

/** The load plan of one benchmark. */
interface Plan {
  /** The connection modes for more than one operation in flight. */
  readonly shapes: readonly Load['shape'][]
  /** Operations that make the store grow. They run after memory is measured, so both sides then hold the same. */
  readonly growing: readonly Operation[]
}

type LoadSpec = Omit<Load, 'others'>

/** The rounds of one load, for each side. */
interface Outcome {
  readonly load: LoadSpec
  readonly ours: Round[]
  readonly theirs: Round[]
}

/**
 * Compares three processes of ours with three of another store on this machine, which take turns.
 * The figures are writes of 256 bytes, reads, and the memory of a node.
 */
export async function benchLoads(
  ours: StoreName,
  theirs: StoreName & ServerKind,
  options: LoadsOptions,
  { shapes, growing }: Plan = { shapes: ['pipelined', 'own'], growing: [] },
): Promise<readonly Comparison[]> {
  const { outstanding: depths, connections, keys, warmUpMs, measureMs } = options
  const of = {
    callers: Math.max(...depths),
    ownCallers: shapes.includes('own') ? Math.max(...depths) : 1,
    connections,
    keys,
    span: { warmUpMs, measureMs },
  }
  const sides = [await Side.start({ of: ours, ...of })]
  try {
    if (isInstalled(theirs)) sides.push(await Side.start({ of: theirs, ...of }))
    const compare = async (operations: readonly Operation[]): Promise<readonly Comparison[]> => {
      const outcomes = loadsOf(operations, depths, shapes).map(
        (load): Outcome => ({ load, ours: [], theirs: [] }),
      )
      for (let round = 0; round <= options.rounds; round++)
        for (const outcome of outcomes) await measureOnce(sides, outcome, round)
      return outcomes.flatMap((outcome) => comparisonsOf(outcome, connections))
    }
    const rows = await compare(['put', 'get'])
    const memory = memoryOf(await Promise.all(sides.map((side) => side.memory())))
    return [...rows, ...(await compare(growing)), ...memory]
  } finally {
    await Promise.all(sides.map((side) => side.stop()))
  }
}

function loadsOf(
  operations: readonly Operation[],
  depths: readonly number[],
  shapes: Plan['shapes'],
): readonly LoadSpec[] {
  return operations.flatMap((operation) =>
    depths.flatMap((outstanding): readonly LoadSpec[] => {
      const own = { shape: 'own', operation, outstanding } as const
      // Both shapes are the same for one operation at a time.
      return outstanding === 1 ? [own] : shapes.map((shape) => ({ shape, operation, outstanding }))
    }),
  )
}

/** Measures a load on one side, then on the other. Each side is the first one in every other round. */
async function measureOnce(
  sides: readonly Side[],
  { load, ours, theirs }: Outcome,
  round: number,
): Promise<void> {
  const ordered = [...sides.entries()]
  for (const [index, side] of round % 2 === 0 ? ordered : ordered.toReversed()) {
    const others = sides.filter((other) => other !== side).flatMap(({ pids }) => pids)
    const measured = await side.measure({ ...load, others })
    // The first round only warms up.
    if (round > 0) (index === 0 ? ours : theirs).push(measured)
  }
}

function comparisonsOf(
  { load, ours, theirs }: Outcome,
  connections: number,
): readonly Comparison[] {
  const { shape, operation, outstanding } = load
  const rounds = [...ours, ...theirs]
  const foreign = rounds.reduce((sum, round) => sum + round.foreign, 0) / rounds.length
  const figure = (name: string, of: (round: Round) => number): Comparison => {
    const [own, other] = [ours.map(of), theirs.map(of)]
    return {
      figure: name,
      connections: shape === 'own' ? outstanding : connections,
      outstanding,
      ours: median(own),
      theirs: other.length === 0 ? undefined : median(other),
      ratio: other.length === 0 ? undefined : medianRatio(own, other),
      foreign,
    }
  }
  return [
    figure(`${operation}s a second`, ({ perSecond }) => perSecond),
    figure(`${operation} p50, ms`, ({ p50Ms }) => p50Ms),
    figure(`${operation} p99, ms`, ({ p99Ms }) => p99Ms),
    figure(`processor time of a ${operation}, us`, ({ cpuUs }) => cpuUs),
  ]
}

function memoryOf([ours = [], theirs = []]: readonly (readonly number[])[]): readonly Comparison[] {
  const largestFirst = (memory: readonly number[]): number[] => memory.toSorted((a, b) => b - a)
  const others = largestFirst(theirs)
  return largestFirst(ours).map((own, index) => {
    const size = ['the largest', 'the middle', 'the smallest'][index]
    return compared(`memory of ${size} node, MB`, own, others[index])
  })
}

/** A printable comparison. The column of the other store has its name. */
export type StoreRow<Other extends string> = Readonly<
  { figure: string; lockstep: number } & Record<OptionalColumn | Other, number | ''>
>

type OptionalColumn = 'connections' | 'outstanding' | 'ratio' | 'foreign'

/** Rounds the figures. The columns of a store that is not installed stay empty. */
export function rowsOf<Other extends StoreName>(
  comparisons: readonly Comparison[],
  other: Other,
): readonly StoreRow<Other>[] {
  const shown = (value: number | '' | undefined): number | '' =>
    typeof value === 'number' ? Math.round(value * 100) / 100 : ''
  return comparisons.map(
    ({ figure, connections, outstanding, ours, theirs, ratio, foreign }) =>
      ({
        figure,
        connections,
        outstanding,
        lockstep: shown(ours),
        [other]: shown(theirs),
        ratio: shown(ratio),
        foreign: shown(foreign),
      }) as StoreRow<Other>,
  )
}
