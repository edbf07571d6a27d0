import { type Fact, worded, type WordedFact } from '@lockstep/process'
import type { Model } from '../model.ts'

const endings = {
  done: '',
  unknown: ' (outcome unknown)',
  returned: ' returned {value}',
  found: ' found a value',
  missing: ' found nothing',
  swapped: ' swapped',
  'not-swapped': ' did not swap',
  wrote: ' wrote',
  'not-written': ' did not write',
}

/** How an operation ended, and the value that it returned. */
export type Ending = readonly [kind: keyof typeof endings, value?: Fact[string]]

/** A key's value as a fact's field. A faulty store may return any type, which must not be taken for a fact. */
export function labelOf(value: { toString(): string } | null | undefined): string | WordedFact {
  return value === null || value === undefined ? worded('check.nothing', 'nothing') : String(value)
}

/** Builds a model's `describe` and `report` from formatters for a request and its response. */
export function describing<Op, Value>(
  requestOf: (op: Op) => string | WordedFact,
  endingOf: (value: Value, op: Op) => Ending,
): Pick<Model<Op, Value, never>, 'describe' | 'report'> {
  const report: Model<Op, Value, never>['report'] = (op, outcome, client) => {
    const [kind, value = '']: Ending = outcome.known ? endingOf(outcome.value, op) : ['unknown']
    return worded(`check.${kind}`, `{op} by {client}${endings[kind]}`, {
      op: requestOf(op),
      client,
      value,
    })
  }
  return { report, describe: (op, outcome, client) => report(op, outcome, client).text }
}
