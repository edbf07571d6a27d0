/**
 * Stores a branch's dirty rows among the markers, so that it needs no new table or right. Such a marker is named after
 * one of its row's undo records. Its state is none of a branch's, so no search lists it and no sweep removes it.
 */
import type { Statement } from '../../local/port.ts'
import { rowOf } from '../row-change.ts'
import type { StoredReport } from '../rollback.ts'
import type { UndoRecord } from './undo-records.ts'

const batchSize = 500

export function storedReportOf(
  run: Statement,
  branch: string,
  records: readonly UndoRecord[],
): StoredReport {
  const prefix = `dirty ${branch} `
  const own = 'from lockstep_branch where branch between ? and ?'
  // The character after the digits is ':'.
  const range = [`${prefix}0`, `${prefix}:`]
  return {
    async read() {
      const names = new Set((await run(`select branch ${own}`, range)).map((row) => row['branch']))
      return records.filter(({ position }) => names.has(prefix + position))
    },
    async add(rows) {
      const positions = new Map(records.map((record) => [rowOf(record), record.position]))
      const names = rows.map((row) => `${prefix}${positions.get(rowOf(row))}`)
      for (let start = 0; start < names.length; start += batchSize) {
        const batch = names.slice(start, start + batchSize)
        const values = batch.map(() => "(?, 'dirty', 0)").join()
        await run(`insert into lockstep_branch (branch, state, changed) values ${values}`, batch)
      }
    },
    remove: async () => void (await run(`delete ${own}`, range)),
  }
}
