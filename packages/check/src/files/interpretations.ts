/**
 * Some events are ambiguous. A history is checked under the default interpretation, and a violation counts
 * only if it also occurs under the alternatives. So these functions run only after a violation.
 */
import { type CallTable, info, ok } from '../columns/call-table.ts'
import { listTag } from '../columns/tape.ts'
import { ednOf, isList } from '../columns/value.ts'
import type { Recording } from './recording.ts'
import { hasUncheckedResponse, requestAt } from './requests.ts'

/** An alternative interpretation of some operations. */
export interface Interpretation {
  /** The first event that it changes. */
  readonly index: number
  /** Describes the ambiguity of that event. */
  readonly ambiguity: string
  readonly advice: string
  /** Changes the columns of a table that has the same rows. It replaces them, because tables share columns. */
  apply(calls: CallTable): void
}

export function interpretationsOf(recording: Recording): readonly Interpretation[] {
  const all = [
    withoutEmptyReads(recording),
    withInfoValues(recording),
    withResponseValues(recording),
    withFinalReads(recording),
  ]
  return all.filter((interpretation) => interpretation !== undefined)
}

function rowsOf(calls: CallTable, isWanted: (row: number) => boolean): readonly number[] {
  const rows: number[] = []
  for (let row = 0; row < calls.count; row++) if (isWanted(row)) rows.push(row)
  return rows
}

/** Treats reads without a value as indeterminate: the value may be an omitted null, or never recorded. */
function withoutEmptyReads({ calls }: Recording): Interpretation | undefined {
  const { tape } = calls
  // Names are compared by their 32-bit encoding.
  const reads = [tape.wordOf('read'), tape.wordOf('r')]
  const lacksValue = (row: number): boolean => {
    const response = calls.response[row]!
    if (response === 0) return calls.f[row] === reads[0]
    if (tape.tagAt(response) !== listTag) return false
    for (let step = response + 1; step < tape.endOf(response); step = tape.endOf(step)) {
      const isRead = tape.tagAt(step) === listTag && reads.includes(tape.items[step + 1]!)
      if (isRead && tape.endOf(step + 2) === tape.endOf(step)) return true
    }
    return false
  }
  const rows = rowsOf(calls, (row) => calls.status[row] === ok && lacksValue(row))
  if (rows.length === 0) return undefined
  return {
    index: calls.endIndex[rows[0]!]!,
    ambiguity: 'a read succeeds without a value',
    advice: 'Record the value, even if it is nil, or end the operation with :fail',
    apply(table) {
      table.status = table.status.slice()
      for (const row of rows) table.status[row] = info
    },
  }
}

/** Takes an `info`'s value for what the client really sent, although it is often a reason such as `:timed-out`. */
function withInfoValues({
  calls,
  infoValues = new Map<number, number>(),
}: Recording): Interpretation | undefined {
  const { tape } = calls
  const named = [...infoValues].filter(([row, at]) => {
    const [requested, ended] = [tape.valueAt(calls.argument[row]!), tape.valueAt(at)]
    if (requested === null) return tape.valueOfWord(calls.f[row]!) !== 'read'
    return typeof requested === typeof ended && isList(requested) === isList(ended)
  })
  if (named.length === 0) return undefined
  return {
    index: calls.endIndex[named[0]![0]]!,
    ambiguity: 'an :info has another value than its invocation',
    advice: 'Record in the invocation all that the operation may write',
    apply(table) {
      table.argument = table.argument.slice()
      for (const [row, at] of named) table.argument[row] = at
    },
  }
}

/** Takes an update's response for the written value, not a revision or a total, if no invocation names it. */
function withResponseValues({ calls }: Recording): Interpretation | undefined {
  const { tape } = calls
  const updates = ['write', 'add', 'broadcast'].map((name) => tape.wordOf(name))
  const all = rowsOf(calls, (row) => updates.includes(calls.f[row]!))
  const differing = all.filter(
    (row) =>
      calls.status[row] === ok &&
      !tape.isSame(calls.response[row]!, calls.argument[row]!) &&
      hasUncheckedResponse(requestAt(calls, row)),
  )
  if (differing.length === 0) return undefined
  const invoked = new Set(all.map((row) => ednOf(tape.valueAt(calls.argument[row]!))))
  const rows = differing.filter((row) => !invoked.has(ednOf(tape.valueAt(calls.response[row]!))))
  if (rows.length === 0) return undefined
  return {
    index: calls.endIndex[rows[0]!]!,
    ambiguity: 'an update returns a value other than its argument',
    advice: 'Record in both events the value that was written',
    apply(table) {
      table.argument = table.argument.slice()
      for (const row of rows) table.argument[row] = table.response[row]!
    },
  }
}

/** Treats each client's last read as final. Maelstrom ends with such reads, but `history.txt` does not mark them. */
function withFinalReads({ calls, isTable = false }: Recording): Interpretation | undefined {
  if (!isTable) return undefined
  const [add, read] = [calls.tape.wordOf('add'), calls.tape.wordOf('read')]
  const lastAdd = calls.f.subarray(0, calls.count).lastIndexOf(add)
  const late = rowsOf(calls, (row) => row > lastAdd && calls.f[row] === read)
  const rows = [...new Map(late.map((row) => [calls.client[row]!, row])).values()]
  if (lastAdd === -1 || rows.length === 0) return undefined
  return {
    index: calls.index[rows[0]!]!,
    ambiguity: 'a read may be a final one, which history.txt cannot say',
    advice: 'Judge history.edn, which has :final?',
    apply(table) {
      table.isFinal = table.isFinal.slice()
      for (const row of rows) table.isFinal[row] = 1
    },
  }
}
