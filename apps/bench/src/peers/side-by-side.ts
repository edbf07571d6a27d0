/** Two systems under the same closed loops, in alternating slices of time. */
import { cpuTimeOfTrees } from '../processes.ts'
import { median, medianRatio } from '../rounds.ts'

/** How many calls of a slice have succeeded and failed. */
export interface Counts {
  readonly count: number
  readonly failed: number
}

/** One of the two systems. */
export interface LoadedSystem<Work> {
  /** The processes whose CPU time counts, beside this one. */
  readonly pids: readonly number[]
  /** Resolves when the last call has ended. */
  load(work: Work, ms: number): Promise<Counts>
  /** Waits for what the system does after its calls. That counts as CPU time, but not for the rate. */
  settle?(): Promise<void>
  /** The CPU time that its JIT compilers have taken so far, in microseconds. */
  compilerCpuUs?(): number
}

export interface SliceOptions {
  readonly rounds: number
  readonly sliceMs: number
  /** The most slices of one system's warm-up. */
  readonly warmUpsMax: number
}

/** The medians of one workload. The ratio is ours divided by the peer's. */
export interface PeerRow {
  readonly name: string
  readonly oursPerSecond: number
  readonly peerPerSecond: number
  readonly ratio: number
  readonly oursFailed: number
  readonly peerFailed: number
  /** Of all processes, for each call that has succeeded. */
  readonly oursCpuMs: number
  readonly peerCpuMs: number
}

interface Slice extends Counts {
  readonly perSecond: number
  readonly cpuMs: number
  /** The JIT compilers' share of the CPU time. */
  readonly compiling: number
}

/** A warm-up has levelled off when the median of so many slices is at most a twentieth above that of those before. */
const level = { slices: 3, gain: 1.05 } as const

/** While a JVM works off its queue of compilations, its rate can stay level far below the final one. */
const compilingMax = 0.05

/** Loads a system until its rate no longer rises, and it hardly compiles. Resolves with whether that has happened. */
export async function warmUp<Work>(
  system: LoadedSystem<Work>,
  work: Work,
  { sliceMs, warmUpsMax }: SliceOptions,
): Promise<boolean> {
  const slices: Slice[] = []
  while (slices.length < warmUpsMax) {
    slices.push(await slice(system, work, sliceMs))
    const isCompiling = slices.slice(-level.slices).some((one) => one.compiling > compilingMax)
    if (!isCompiling && hasLevelledOff(slices.map((one) => one.perSecond))) return true
  }
  return false
}

export function hasLevelledOff(rates: readonly number[]): boolean {
  const [before, last] = [rates.slice(-2 * level.slices, -level.slices), rates.slice(-level.slices)]
  return before.length === level.slices && median(last) <= level.gain * median(before)
}

/** In each round, each workload runs on both systems, and the other one goes first. */
export async function sideBySide<Work extends { readonly name: string }>(
  [ours, peer]: readonly [ours: LoadedSystem<Work>, peer: LoadedSystem<Work>],
  works: readonly Work[],
  { rounds, sliceMs }: SliceOptions,
): Promise<readonly PeerRow[]> {
  const all = works.map((work) => ({ work, own: [] as Slice[], theirs: [] as Slice[] }))
  for (let round = 0; round < rounds; round++) {
    for (const { work, own, theirs } of all) {
      const turns = [[ours, own] as const, [peer, theirs] as const]
      for (const [system, slices] of round % 2 === 0 ? turns : turns.toReversed())
        slices.push(await slice(system, work, sliceMs))
    }
  }
  return all.map(({ work, own, theirs }) => rowOf(work.name, own, theirs))
}

/** Reads the answer `COUNT FAILED` of a program that makes a load. */
export function countsIn(answer: string | undefined): Counts {
  const [, count, failed] = /^(\d+) (\d+)$/.exec(answer ?? '') ?? []
  if (count === undefined) throw new Error(`The load has failed: ${answer ?? 'its program ended'}`)
  return { count: Number(count), failed: Number(failed) }
}

async function slice<Work>(system: LoadedSystem<Work>, work: Work, ms: number): Promise<Slice> {
  const [began, cpuUs] = [performance.now(), cpuTimeOfTrees(system.pids)]
  const compilerUs = system.compilerCpuUs?.() ?? 0
  const counts = await system.load(work, ms)
  const perSecond = (1000 * counts.count) / (performance.now() - began)
  await system.settle?.()
  const spentUs = cpuTimeOfTrees(system.pids) - cpuUs
  return {
    ...counts,
    perSecond,
    cpuMs: spentUs / 1000 / counts.count,
    compiling: ((system.compilerCpuUs?.() ?? 0) - compilerUs) / spentUs,
  }
}

function rowOf(name: string, own: readonly Slice[], theirs: readonly Slice[]): PeerRow {
  const rates = (slices: readonly Slice[]): number[] => slices.map(({ perSecond }) => perSecond)
  const failed = (slices: readonly Slice[]): number =>
    slices.reduce((sum, one) => sum + one.failed, 0)
  const cpuMs = (slices: readonly Slice[]): number =>
    Number(median(slices.map((one) => one.cpuMs)).toPrecision(3))
  return {
    name,
    oursPerSecond: Math.round(median(rates(own))),
    peerPerSecond: Math.round(median(rates(theirs))),
    ratio: Number(medianRatio(rates(own), rates(theirs)).toFixed(2)),
    oursFailed: failed(own),
    peerFailed: failed(theirs),
    oursCpuMs: cpuMs(own),
    peerCpuMs: cpuMs(theirs),
  }
}
