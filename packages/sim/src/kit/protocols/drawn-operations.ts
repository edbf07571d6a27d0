import type { NodeId } from '@lockstep/process'
import * as v from 'valibot'
import type { Draw } from '../../lab/lab.ts'
import type { Operations } from '../fixed-operations.ts'
import { spread, type Turn } from '../spread.ts'
import type { NodeOperation } from './calling.ts'
import { abbreviate } from './envelope.ts'

/** The inputs for generating an operation: its index, its client, a random node and a random source. */
export interface OperationDraw extends Turn {
  readonly node: NodeId
  readonly draw: Draw
}

const operation = v.looseObject({ type: v.string(), node: v.string() })

/**
 * The operations of a lab whose requests have arguments. People type them into the console as JSON.
 *
 * @example
 * defineLab({ ...drawnOperations(({ index, node }) => ({ type: 'Write', value: index, node })), … })
 */
export function drawnOperations<Op extends NodeOperation, Value = unknown>(
  operationAt: (drawn: OperationDraw) => Op,
): Operations<Op, Value> {
  const example = JSON.stringify(operationAt({ index: 0, client: 0, node: 'n1', draw: () => 0 }))
  return {
    op: operation,
    generate: (work, nodes, draw) =>
      spread(work, draw, (turn) => {
        const node = nodes[Math.floor(draw('node') * nodes.length)] ?? 'n1'
        return operationAt({ ...turn, node, draw })
      }),
    operation: ({ type, node, ...body }, value) => {
      const request = [type, abbreviate(body, 40), `@${node}`].filter(Boolean).join(' ')
      return value === undefined || value === null
        ? request
        : `${request} → ${abbreviate(value, 40)}`
    },
    console: {
      examples: [example],
      parse: (line) => {
        const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), operation), line)
        if (!parsed.success) throw new Error(`type one of: ${example}`)
        return parsed.output as Op
      },
    },
  }
}
