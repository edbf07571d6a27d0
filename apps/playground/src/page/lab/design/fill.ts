import type { DesignPlan, DesignRow } from '@lockstep/sim'
import { fillTable } from '@lockstep/sim/internal'
import type { Request } from '../../session/session.ts'
import type { Runner } from '../runner.ts'
import { KeptRuns } from './kept-runs.ts'
import type { ShippedTable } from './shipped-table.ts'

/** A table of designs, as far as it is filled. */
export interface FilledTable {
  readonly plan: DesignPlan
  readonly rows: readonly DesignRow[]
  readonly done: number
  readonly all: number
}

interface FillOptions {
  readonly runner: Runner
  /** Whether to make even the runs whose results are kept. */
  readonly isFresh: boolean
  readonly signal: AbortSignal
  readonly show: (table: FilledTable) => void
}

/** Enough for the largest table with the usual seeds, at about 2 kB each. They outlive the Lab's screen. */
const kept = new KeptRuns(20_000)
const shipped = import.meta.glob<ShippedTable>('./shipped/*.json', { import: 'default' })
const loadedLabs = new Set<string>()

/** Downloads the table that a lab ships. If that fails, its runs are made like any others. */
export async function loadShipped(lab: string): Promise<void> {
  if (loadedLabs.has(lab)) return
  const table = await shipped[`./shipped/${lab}.json`]?.().catch(() => undefined)
  if (table === undefined) return
  kept.addShipped(table)
  loadedLabs.add(lab)
}

/** Rejects once `signal` is aborted, and shows nothing after that. */
export async function fill(plan: DesignPlan, options: FillOptions): Promise<void> {
  const { runner, isFresh, signal, show } = options
  let latest: FilledTable | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  const flush = (): void => {
    clearTimeout(timer)
    timer = undefined
    if (latest !== undefined && !signal.aborted) show(latest)
  }
  const onProgress = (rows: readonly DesignRow[], done: number, all: number): void => {
    latest = { plan, rows, done, all }
    // Kept runs follow each other without a pause, and the table is drawn once for all of them.
    timer ??= setTimeout(flush)
  }
  const request = (asked: Request): ReturnType<Runner['request']> => {
    signal.throwIfAborted()
    return runner.request(asked)
  }
  const runTrial: Parameters<typeof fillTable>[1] = (scenario, failure) => {
    const compute = async () => {
      const response = await request({ type: 'trial', scenario, failure })
      return response.type === 'tried' ? response.trial : undefined
    }
    return kept.resultOf({ scenario, failure }, compute, isFresh)
  }
  const measure = (scenario: DesignPlan['scenario']): Promise<number | undefined> => {
    const compute = async () => {
      const response = await request({ type: 'throughput', scenario })
      return response.type === 'throughput' ? response.perSecond : undefined
    }
    return kept.resultOf({ scenario, failure: undefined }, compute, isFresh)
  }
  const { concurrency } = runner
  await fillTable(plan, runTrial, onProgress, { concurrency, measure }).finally(flush)
  signal.throwIfAborted()
}
