import type { Scenario } from '@lockstep/sim'
import { canonical } from '../../app/canonical.ts'
import { runsIn, type ShippedRun, type ShippedTable } from './shipped-table.ts'

type Result = ShippedRun['result']

/** The results of a table's runs. Each is kept under its whole scenario, so none can stand for other settings. */
export class KeptRuns {
  readonly #runsMax: number
  /** The one that was used longest ago comes first. */
  readonly #computed = new Map<string, Result>()
  readonly #shipped = new Map<string, Result>()

  constructor(runsMax: number) {
    this.#runsMax = runsMax
  }

  addShipped(table: ShippedTable): void {
    for (const { scenario, failure, result } of runsIn(table))
      this.#shipped.set(keyOf(scenario, failure), result)
  }

  /** The kept result of a run, or else that of `compute`. `isFresh` computes it in any case. */
  async resultOf<Own extends Result>(
    { scenario, failure }: Omit<ShippedRun, 'result'>,
    compute: () => Promise<Own>,
    isFresh: boolean,
  ): Promise<Own> {
    const key = keyOf(scenario, failure)
    const kept = isFresh ? undefined : [this.#computed, this.#shipped].find((one) => one.has(key))
    const result = kept === undefined ? await compute() : (kept.get(key) as Own)
    if (kept !== this.#shipped) this.#keep(key, result)
    return result
  }

  #keep(key: string, result: Result): void {
    this.#computed.delete(key)
    this.#computed.set(key, result)
    const [oldest = key] = this.#computed.keys()
    if (this.#computed.size > this.#runsMax) this.#computed.delete(oldest)
  }
}

function keyOf(scenario: Scenario, failure: string | undefined): string {
  return canonical([failure, scenario])
}
