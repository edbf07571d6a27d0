import type { SqlResult } from '@lockstep/drivers'
import { retryOnConflict } from '../contention.ts'
import type { LayoutHistory } from '../high-water-mark.ts'

/** Access to the layout rows of a worker id table. */
interface LayoutRows {
  /** Returns the rows with a negative `worker_id`, and their `layout`. */
  readonly list: () => Promise<SqlResult>
  /** Adds nothing if the worker id is taken. */
  readonly insert: (workerId: number, layout: string) => Promise<unknown>
}

/**
 * Stores layouts in rows with negative worker ids, which no release leases. An existing table therefore needs
 * no migration, and its role no extra privilege.
 */
export function layoutRows({ list, insert }: LayoutRows): LayoutHistory {
  const layoutsIn = ({ rows }: SqlResult): readonly string[] =>
    rows.map(({ layout }) => String(layout).trim())
  return {
    list: async () => layoutsIn(await list()),
    add: async (layout) => {
      await retryOnConflict('the set of layouts', async () => {
        const known = await list()
        if (layoutsIn(known).includes(layout)) return true
        await insert(Math.min(0, ...known.rows.map((row) => Number(row['worker_id']))) - 1, layout)
        return undefined
      })
    },
  }
}
