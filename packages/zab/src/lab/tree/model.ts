import { describing, type Ending, type Model } from '@lockstep/check'
import type { TreeLabOp, TreeLabValue } from './work.ts'

/** An operation that the leader orders. */
export type OrderedOp = Extract<
  TreeLabOp,
  { readonly type: 'create' | 'set' | 'delete' | 'latest' }
>

/** The model of one znode: its data, or `null` if it does not exist. */
export const nodeModel: Model<OrderedOp, TreeLabValue, string | null> = {
  init: null,
  step(state, op, outcome) {
    // `create` needs the znode to be absent; all other operations need it to exist.
    const fits = (op.type === 'create') === (state === null)
    if (outcome.known && (outcome.value.refused === null) !== fits) return undefined
    if (!fits) return state
    if (op.type === 'latest') {
      return outcome.known && outcome.value.node?.data !== state ? undefined : state
    }
    return op.type === 'delete' ? null : op.data
  },
  equal: (a, b) => a === b,
  hash: (state) => Number(state ?? 0),
  partition: { noun: 'key', of: ({ path }) => path },
  effect(op, outcome) {
    const isRefused = outcome.known && outcome.value.refused !== null
    if (op.type === 'latest' || isRefused) return undefined
    return op.type === 'delete' ? op.type : `${op.type} ${op.data}`
  },
  ...describing(requestOf, endingOf),
}

function requestOf(op: OrderedOp): string {
  if (op.type === 'latest') return 'get'
  return op.type === 'delete' ? op.type : `${op.type} ${op.data}`
}

function endingOf({ refused, node }: TreeLabValue, { type }: OrderedOp): Ending {
  if (refused !== null) return [refused === 'node-exists' ? 'found' : 'missing']
  return type === 'latest' ? ['returned', node?.data ?? 'nothing'] : ['done']
}
