import type { History, HistoryEvent } from '@lockstep/process'
import * as fc from 'fast-check'
import type { AppendOp, KvValue } from '../src/index.ts'
import { applyKv } from '../src/models/key-value.ts'

export type StoreHistory = History<AppendOp, KvValue>

export interface StoreShape {
  readonly types: readonly AppendOp['type'][]
  readonly keys: number
  readonly clients: number
  /** The values that are written. Without them, each is unique. */
  readonly values?: readonly string[]
  readonly operationsMax: number
}

/** One operation of a client. It takes effect `before` after its call, and returns `after` later. */
export interface Plan {
  readonly client: number
  readonly type: AppendOp['type']
  readonly key: number
  readonly value?: string | undefined
  readonly from?: string | undefined
  readonly gap: number
  readonly before: number
  readonly after: number
  /** `lost` has an unknown outcome and no effect, and `open` never ends. */
  readonly ending: 'ok' | 'fail' | 'info' | 'lost' | 'open'
  /** The response comes from a version of the key that is this much older than the latest. */
  readonly staleness: number
}

/** Draws histories of an atomic store, with ties, failures, unknown outcomes and a few stale responses. */
export function storeHistory(shape: StoreShape): fc.Arbitrary<StoreHistory> {
  const mostly = <T>(usual: T, ...rare: T[]): fc.Arbitrary<T> =>
    fc.oneof(
      { weight: 7, arbitrary: fc.constant(usual) },
      { weight: 1, arbitrary: fc.constantFrom(...rare) },
    )
  const value = fc.constantFrom<(string | undefined)[]>(...(shape.values ?? [undefined]))
  const plan = fc.record({
    client: fc.nat(shape.clients - 1),
    type: fc.constantFrom(...shape.types),
    key: fc.nat(shape.keys - 1),
    value,
    from: value,
    gap: fc.nat(1),
    before: fc.nat(3),
    after: fc.nat(3),
    ending: mostly<Plan['ending']>('ok', 'fail', 'info', 'lost', 'open'),
    staleness: mostly(0, 1, 2),
  })
  return fc.array(plan, { minLength: 1, maxLength: shape.operationsMax, size: 'max' }).map(runStore)
}

/** Returns the history of clients that follow these plans. An operation's id is its index. */
export function runStore(plans: readonly Plan[]): StoreHistory {
  const clients = new Map<number, { client: string; at: number }>()
  const calls = plans.map((plan, id) => {
    const { client, at } = clients.get(plan.client) ?? { client: `c${plan.client}`, at: 0 }
    const effectAt = at + plan.gap + plan.before
    const endedAt = effectAt + plan.after
    clients.set(plan.client, {
      client: plan.ending === 'open' ? `${client}+` : client,
      at: endedAt,
    })
    return { plan, id, client, op: opOf(plan, id), calledAt: at + plan.gap, effectAt, endedAt }
  })
  const versions = new Map<string, (string | null)[]>()
  const responses = new Map<number, KvValue>()
  for (const { plan, id, op } of calls.toSorted((a, b) => a.effectAt - b.effectAt)) {
    const all = versions.get(op.key) ?? []
    const latest = all.at(-1) ?? null
    const [after] = apply(latest, op)
    responses.set(id, apply(all.at(-1 - plan.staleness) ?? null, op)[1])
    if (after !== latest && plan.ending !== 'fail' && plan.ending !== 'lost') all.push(after)
    versions.set(op.key, all)
  }
  const events = calls.flatMap(
    ({
      plan: { ending },
      id,
      client,
      op,
      calledAt,
      endedAt: at,
    }): HistoryEvent<AppendOp, KvValue>[] => {
      const invoke = { type: 'invoke', at: calledAt, client, id, op } as const
      if (ending === 'open') return [invoke]
      if (ending === 'ok')
        return [invoke, { type: 'ok', at, client, id, value: responses.get(id)! }]
      return [invoke, { type: ending === 'fail' ? 'fail' : 'info', at, client, id, why: '' }]
    },
  )
  return events.sort((a, b) => a.at - b.at)
}

function opOf({ type, key: number, value: given, from }: Plan, id: number): AppendOp {
  const [key, value] = [`k${number}`, given ?? `v${id}`]
  if (type === 'get' || type === 'delete') return { type, key }
  return type === 'cas' ? { type, key, from: from ?? null, to: value } : { type, key, value }
}

function apply(state: string | null, op: AppendOp): readonly [string | null, KvValue] {
  return op.type === 'append' ? [(state ?? '') + op.value, { type: 'done' }] : applyKv(state, op)
}
