import * as v from 'valibot'
import { withFact, worded } from '@lockstep/process'
import type { Lab } from '../lab/lab.ts'
import type { ConsoleViews } from '../lab/views.ts'
import { spread } from './spread.ts'

/** How a lab generates, validates and displays client operations. */
export interface Operations<Op, Value> extends Pick<Lab<object, Op, Value>, 'generate'> {
  /** Validates an untrusted operation. */
  readonly op: v.GenericSchema
  /** An operation and, once it is known, its value, in a few words. */
  readonly operation: (op: Op, value?: Value) => string
  readonly console: ConsoleViews<Op>
}

/**
 * Defines a fixed set of operations, keyed by console command. Generated workloads choose among them
 * uniformly.
 *
 * @example
 * defineLab({ ...fixedOperations({ add: { type: 'add' }, read: { type: 'read' } }), … })
 */
export function fixedOperations<const Op extends object, Value = unknown>(
  lines: Readonly<Record<string, Op>>,
): Operations<Op, Value> {
  const operations = Object.values(lines)
  const examples = Object.keys(lines)
  const lineOf = (op: Op): string =>
    examples.find((line) => JSON.stringify(lines[line]) === JSON.stringify(op)) ??
    JSON.stringify(op)
  return {
    op: v.custom<Op>(
      (input) => operations.some((op) => JSON.stringify(op) === JSON.stringify(input)),
      `one of ${examples.join(', ')}`,
    ),
    generate: (work, _nodes, draw) =>
      spread(work, draw, () => {
        const op = operations[Math.floor(draw('operation') * operations.length)]
        if (op === undefined) throw new RangeError('a lab needs at least one operation')
        return op
      }),
    operation: (op, value) =>
      value === undefined ? lineOf(op) : `${lineOf(op)} → ${String(value)}`,
    console: {
      examples,
      parse: (line) => {
        const op = Object.hasOwn(lines, line.trim()) ? lines[line.trim()] : undefined
        if (op !== undefined) return op
        const fact = worded('sim.unknown-line', 'type one of: {examples}', { examples })
        throw withFact(new Error(fact.text), fact)
      },
    },
  }
}
