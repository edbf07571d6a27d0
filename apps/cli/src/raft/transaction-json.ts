import { messageOf } from '@lockstep/process/async'
import { type TxnOp, txnDepthMax } from '@lockstep/raft'
import * as v from 'valibot'
import { parseJsonText } from '../terminal/json-text.ts'

const text = v.string('expected a string')
const flag = v.boolean('expected true or false')
const count = v.pipe(
  v.number('expected a number'),
  v.safeInteger('expected an integer'),
  v.minValue(0, 'expected a non-negative number'),
)
const keys = { key: text, end: v.exactOptional(text) }

const compare = v.variant(
  'target',
  [
    v.strictObject({
      ...keys,
      target: v.literal('value'),
      is: v.picklist(['equal', 'not-equal', 'less', 'greater']),
      than: text,
    }),
    v.strictObject({
      ...keys,
      target: v.picklist(['version', 'createRevision', 'modRevision', 'lease']),
      is: v.picklist(['equal', 'not-equal', 'less', 'greater']),
      than: count,
    }),
  ],
  'expected value, version, createRevision, modRevision or lease',
)

const range = v.strictObject({
  type: v.literal('range'),
  ...keys,
  revision: v.exactOptional(count),
  limit: v.exactOptional(count),
  sort: v.exactOptional(
    v.strictObject({
      by: v.picklist(['key', 'value', 'version', 'createRevision', 'modRevision']),
      order: v.picklist(['ascending', 'descending']),
    }),
  ),
  minModRevision: v.exactOptional(count),
  maxModRevision: v.exactOptional(count),
  minCreateRevision: v.exactOptional(count),
  maxCreateRevision: v.exactOptional(count),
  keysOnly: v.exactOptional(flag),
  countOnly: v.exactOptional(flag),
})

const put = v.strictObject({
  type: v.literal('put'),
  key: text,
  value: v.exactOptional(text),
  lease: v.exactOptional(count),
  prevKv: v.exactOptional(flag),
  ignoreValue: v.exactOptional(flag),
  ignoreLease: v.exactOptional(flag),
})

const deleteRange = v.strictObject({
  type: v.literal('delete-range'),
  ...keys,
  prevKv: v.exactOptional(flag),
})

/** The schema of a transaction that may hold other transactions, up to a depth. */
function txn(depth: number): v.GenericSchema<unknown, TxnOp> {
  const steps = v.exactOptional(
    v.array(
      v.lazy(() => step(depth)),
      'expected a list of steps',
    ),
    [],
  )
  return v.strictObject({
    type: v.exactOptional(v.literal('txn'), 'txn'),
    compare: v.exactOptional(v.array(compare, 'expected a list of comparisons'), []),
    success: steps,
    failure: steps,
  })
}

const plainStep = v.variant(
  'type',
  [range, put, deleteRange],
  'expected the type range, put, delete-range or txn',
)
const tooDeep = v.custom<TxnOp>(
  () => false,
  `transactions can be nested at most ${txnDepthMax} deep`,
)

function step(depth: number): v.GenericSchema<unknown, TxnOp['success'][number]> {
  return v.lazy((given) => {
    if (!isTxn(given)) return plainStep
    return depth > 0 ? txn(depth - 1) : tooDeep
  })
}

function isTxn(given: unknown): boolean {
  return typeof given === 'object' && given !== null && 'type' in given && given.type === 'txn'
}

/**
 * Parses a transaction from JSON, in the form that `--json` prints: `compare`, `success` and `failure`. Each
 * of them may be absent.
 *
 * @throws {Error} with a message that gives the path and says what was expected there.
 */
export function parseTransactionJson(json: string): TxnOp {
  const given = parsed(json)
  if (typeof given !== 'object' || given === null || Array.isArray(given)) {
    throw new Error(
      'The transaction cannot be read: expected an object with compare, success and failure.',
    )
  }
  const result = v.safeParse(txn(txnDepthMax - 1), given, { abortEarly: true })
  if (result.success) return result.output
  const [issue] = result.issues
  const path = v.getDotPath(issue)
  throw new Error(
    `The transaction cannot be read${path === null ? '' : ` at ${path}`}: ${issue.message}.`,
  )
}

function parsed(json: string): unknown {
  try {
    return parseJsonText(json, 'The transaction')
  } catch (error) {
    const reason = messageOf(error)
    throw new Error(`The transaction is not JSON: ${reason}`, { cause: error })
  }
}
