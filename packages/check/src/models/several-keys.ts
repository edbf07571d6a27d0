import { unreachable, worded, type WordedFact } from '@lockstep/process'
import { hashText } from '../hash.ts'
import type { Cell, Model, Outcome } from '../model.ts'
import { describing, type Ending, labelOf } from './description.ts'
import { applyKv, endingOf, type KvOp, kvReads, type KvValue, kvWrites } from './key-value.ts'

/** A request to a key-value store. One request may use several keys. */
export type SeveralKeysOp =
  | KvOp
  /** Reads several keys at the same moment. */
  | { readonly type: 'read'; readonly keys: readonly string[] }
  /** Writes several keys atomically if other keys have the given values. `null` means a missing key. */
  | {
      readonly type: 'write-if'
      readonly holds: readonly KeyContent[]
      readonly writes: readonly KeyContent[]
    }

/** A key with its value. */
export interface KeyContent {
  readonly key: string
  readonly value: string | null
}

/** The store's response. */
export type SeveralKeysValue =
  | KvValue
  | { readonly type: 'read'; readonly values: readonly (string | null)[] }
  | { readonly type: 'wrote'; readonly wrote: boolean }

type Content = ReadonlyMap<string, string>

/** A key-value store that is empty at first. It is checked as a whole, because one request can use several keys. */
export const severalKeys: Model<SeveralKeysOp, SeveralKeysValue, Content> = {
  init: new Map(),
  step(state, op, outcome) {
    const [after, response] = apply(state, op)
    return !outcome.known || isSame(outcome.value, response) ? after : undefined
  },
  equal(a, b) {
    if (a.size !== b.size) return false
    for (const [key, value] of a) if (b.get(key) !== value) return false
    return true
  },
  hash(state) {
    let hash = 0
    for (const [key, value] of state) hash ^= hashText(JSON.stringify([key, value]))
    return hash
  },
  effect: effectOf,
  cells: { writes: writesOf, dependsOn },
  needs: { reads: readsOf, writes: writesOf },
  ...describing(requestOf, responseOf),
}

/** Compares responses, ignoring field order. */
function isSame(given: SeveralKeysValue, expected: SeveralKeysValue): boolean {
  return Object.entries(expected).every(([name, value]: [string, unknown]) => {
    const other: unknown = Reflect.get(given, name)
    return (
      other === value || (Array.isArray(value) && JSON.stringify(other) === JSON.stringify(value))
    )
  })
}

function apply(
  state: Content,
  op: SeveralKeysOp,
): readonly [after: Content, response: SeveralKeysValue] {
  if (op.type === 'read') {
    return [state, { type: 'read', values: op.keys.map((key) => state.get(key) ?? null) }]
  }
  if (op.type === 'write-if') {
    const wrote = op.holds.every(({ key, value }) => (state.get(key) ?? null) === value)
    return [wrote ? withWrites(state, op.writes) : state, { type: 'wrote', wrote }]
  }
  const [value, response] = applyKv(state.get(op.key) ?? null, op)
  return [withWrites(state, [{ key: op.key, value }]), response]
}

function withWrites(state: Content, writes: readonly KeyContent[]): Content {
  const isNew = ({ key, value }: KeyContent): boolean => (state.get(key) ?? null) !== value
  if (!writes.some(isNew)) return state
  const after = new Map(state)
  for (const { key, value } of writes) {
    if (value === null) after.delete(key)
    else after.set(key, value)
  }
  return after
}

function effectOf(op: SeveralKeysOp, outcome: Outcome<SeveralKeysValue>): string | undefined {
  const response = outcome.known ? outcome.value : undefined
  switch (op.type) {
    case 'get':
    case 'read':
      return undefined
    case 'write-if':
      return response?.type === 'wrote' && !response.wrote ? undefined : JSON.stringify(op)
    case 'delete':
      return response?.type === 'deleted' && !response.existed ? undefined : JSON.stringify(op)
    case 'cas':
      return response?.type === 'swapped' && !response.swapped ? undefined : JSON.stringify(op)
    case 'put':
      return JSON.stringify(op)
    default:
      return unreachable(op)
  }
}

function writesOf(op: SeveralKeysOp): readonly Cell[] {
  if (op.type === 'read') return []
  return op.type === 'write-if' ? op.writes : kvWrites(op)
}

function readsOf(op: SeveralKeysOp, response: SeveralKeysValue): readonly Cell[] {
  if (op.type === 'write-if') return response.type === 'wrote' && response.wrote ? op.holds : []
  if (op.type === 'read') {
    return response.type === 'read'
      ? op.keys.map((key, i) => ({ key, value: response.values[i] }))
      : []
  }
  return response.type === 'read' || response.type === 'wrote' ? [] : kvReads(op, response)
}

/** Whether a key with this value can be a reason for the outcome. */
function dependsOn(
  op: SeveralKeysOp,
  outcome: Outcome<SeveralKeysValue>,
  { key, value }: Cell,
): boolean {
  const response = outcome.known ? outcome.value : undefined
  if (op.type === 'write-if') {
    const wrote = response?.type !== 'wrote' || response.wrote
    return op.holds.some((one) => one.key === key && (one.value === value) === wrote)
  }
  if (op.type === 'read') {
    return (
      response?.type === 'read' &&
      op.keys.some((one, i) => one === key && response.values[i] === value)
    )
  }
  if (op.key !== key) return false
  if (op.type === 'cas') {
    const swapped = response?.type !== 'swapped' || response.swapped
    return (op.from === value) === swapped
  }
  if (op.type === 'delete')
    return response?.type === 'deleted' && response.existed === (value !== null)
  return response?.type === 'value' && response.value === value
}

function requestOf(op: SeveralKeysOp): string | WordedFact {
  switch (op.type) {
    case 'get':
    case 'delete':
      return `${op.type} ${op.key}`
    case 'put':
      return `put ${op.key} = ${op.value}`
    case 'cas':
      return worded('check.cas-key', 'cas {key}: {from} to {to}', {
        key: op.key,
        from: labelOf(op.from),
        to: labelOf(op.to),
      })
    case 'read':
      return `read ${op.keys.join(', ')}`
    case 'write-if':
      return worded('check.write-if', 'write {writes} if {holds}', {
        writes: op.writes.map(contentOf),
        holds: op.holds.map(contentOf),
      })
    default:
      return unreachable(op)
  }
}

function responseOf(value: SeveralKeysValue): Ending {
  if (value.type === 'wrote') return [value.wrote ? 'wrote' : 'not-written']
  if (value.type !== 'read') return endingOf(value)
  return ['returned', value.values.map(labelOf)]
}

function contentOf({ key, value }: KeyContent): WordedFact {
  return worded('check.content', '{key} = {value}', { key, value: labelOf(value) })
}
