/** Correct systems in memory, whose histories the checkers are measured on. */
import type { ModelName } from '@lockstep/check/files'

/** An operation that has begun. Its values are EDN. */
interface Begun {
  readonly f: string
  readonly value: string
  /** Lets it take effect, and returns its answer; `undefined` if it fails. */
  finish(): string | undefined
}

/** Returns an integer from 0 below a bound. */
type Below = (bound: number) => number

/** Makes a system, which is a function that begins an operation. */
type System = (below: Below) => () => Begun

export interface Subject {
  readonly name: string
  readonly model: ModelName
  readonly system: System
}

/** As in Elle's generator: 1 to 4 steps on 16 keys, and a key retires after 32 writes. */
const [stepsMax, activeKeys, writesMax] = [4, 16, 32]

/** With snapshots, a transaction reads as of its start, and fails if another one wrote its keys meanwhile. */
function database(write: 'append' | 'w', readsSnapshots: boolean): System {
  return (below) => {
    let keys = 0
    const fresh = (): { key: number; drawn: number; list: number[] } => ({
      key: keys++,
      drawn: 0,
      list: [],
    })
    const active = Array.from({ length: activeKeys }, fresh)
    return () => {
      const steps = Array.from({ length: 1 + below(stepsMax) }, () => {
        const slot = below(activeKeys)
        if (active[slot]!.drawn === writesMax) active[slot] = fresh()
        const { key, list } = active[slot]!
        const value = below(2) === 0 ? undefined : ++active[slot]!.drawn
        const text = value === undefined ? `[:r ${key} nil]` : `[:${write} ${key} ${value}]`
        return { key, list, value, text, length: list.length }
      })
      const finish = (): string | undefined => {
        const isOld = steps.map(({ list, length }) => readsSnapshots && list.length > length)
        if (steps.some(({ value }, i) => value !== undefined && isOld[i] === true)) return undefined
        const answers = steps.map(({ key, list, value, text, length }, i) => {
          if (value !== undefined) list.push(value)
          const seen = isOld[i] === true ? list.slice(0, length) : list
          const shown = write === 'w' ? (seen.at(-1) ?? 'nil') : `[${seen.join(' ')}]`
          return value === undefined ? `[:r ${key} ${shown}]` : text
        })
        return `[${answers.join(' ')}]`
      }
      return { f: 'txn', value: `[${steps.map(({ text }) => text).join(' ')}]`, finish }
    }
  }
}

/** As in Jepsen's tests, a few objects are in use at a time, and each retires after a while. */
function independent(system: System): System {
  return (below) => {
    let keys = 0
    const fresh = (): { key: number; left: number; begin: () => Begun } => ({
      key: keys++,
      left: 200,
      begin: system(below),
    })
    const active = Array.from({ length: 4 }, fresh)
    return () => {
      const slot = below(active.length)
      if (active[slot]!.left-- === 0) active[slot] = fresh()
      const { key, begin } = active[slot]!
      const begun = begin()
      const keyed = (value: string | undefined): string | undefined => value && `[${key} ${value}]`
      return { f: begun.f, value: `[${key} ${begun.value}]`, finish: () => keyed(begun.finish()) }
    }
  }
}

const read = (finish: () => string): Begun => ({ f: 'read', value: 'nil', finish })

/** An operation whose answer repeats its value. `apply` returns whether it succeeds. */
const update = (f: string, value: string, apply: () => boolean): Begun => ({
  f,
  value,
  finish: () => (apply() ? value : undefined),
})

const casRegister: System = (below) => {
  let content = 'nil'
  const swap = (from: string, to: string): boolean => {
    if (content !== from) return false
    content = to
    return true
  }
  return () => {
    const [kind, from, to] = [below(3), String(below(5)), String(below(5))]
    if (kind === 0) return read(() => content)
    return kind === 1
      ? update('write', to, () => swap(content, to))
      : update('cas', `[${from} ${to}]`, () => swap(from, to))
  }
}

const multiRegister: System = (below) => {
  const contents = ['nil', 'nil', 'nil']
  return () => {
    const [from, to, value] = [below(3), below(3), String(1 + below(5))]
    const text = (seen: string): string => `[[:read ${from} ${seen}] [:write ${to} ${value}]]`
    const finish = (): string => {
      const answer = text(contents[from]!)
      contents[to] = value
      return answer
    }
    return { f: 'txn', value: text('nil'), finish }
  }
}

const mutex: System = (below) => {
  let isHeld = false
  const turn = (wanted: boolean): boolean => {
    const changes = isHeld !== wanted
    isHeld = wanted
    return changes
  }
  return () =>
    below(2) === 0
      ? update('acquire', 'nil', () => turn(true))
      : update('release', 'nil', () => turn(false))
}

const counter: System = (below) => {
  let count = 0
  return () => {
    const amount = below(11) - 5
    return below(2) === 0
      ? read(() => String(count))
      : update('add', String(amount), () => Number.isFinite((count += amount)))
  }
}

const set: System = (below) => {
  const elements: number[] = []
  let drawn = 0
  return () => {
    const element = drawn++
    if (below(20) === 0 || element === 1) return read(() => `#{${elements.join(' ')}}`)
    return update('add', String(element), () => elements.push(element) > 0)
  }
}

const bank: System = (below) => {
  const balances = Array.from({ length: 8 }, () => 10)
  const move = (from: number, to: number, amount: number): boolean => {
    if (balances[from]! < amount) return false
    balances[from]! -= amount
    balances[to]! += amount
    return true
  }
  return () => {
    const [from, to, amount] = [below(8), below(8), 1 + below(5)]
    if (below(2) === 0) return read(() => `{${balances.map((one, i) => `${i} ${one}`).join(', ')}}`)
    return update('transfer', `{:from ${from}, :to ${to}, :amount ${amount}}`, () =>
      move(from, to, amount),
    )
  }
}

const uniqueIds: System = () => {
  let last = 0
  return () => ({ f: 'generate', value: 'nil', finish: () => String(++last) })
}

export const subjects: readonly Subject[] = [
  { name: 'list-append, serial', model: 'list-append', system: database('append', false) },
  { name: 'list-append, with write skew', model: 'list-append', system: database('append', true) },
  { name: 'rw-register, serial', model: 'rw-register', system: database('w', false) },
  { name: 'rw-register, with write skew', model: 'rw-register', system: database('w', true) },
  {
    name: 'cas-register, independent keys',
    model: 'cas-register',
    system: independent(casRegister),
  },
  {
    name: 'multi-register, independent keys',
    model: 'multi-register',
    system: independent(multiRegister),
  },
  { name: 'mutex', model: 'mutex', system: mutex },
  { name: 'counter', model: 'counter', system: counter },
  { name: 'set, independent keys', model: 'set', system: independent(set) },
  { name: 'bank', model: 'bank', system: bank },
  { name: 'unique-ids', model: 'unique-ids', system: uniqueIds },
]

const clients = 16

/** The lines of a history in Jepsen's EDN, the same each time. */
export function* linesOf({ system }: Subject, operations: number): Generator<string> {
  let state = 1
  const below: Below = (bound) => (state = (state * 48_271) % 2_147_483_647) % bound
  const begin = system(below)
  const open = new Map<number, Begun>()
  for (let [begun, index] = [0, 0]; begun < operations || open.size > 0; ) {
    const client = below(clients)
    const ending = open.get(client)
    if (ending === undefined && begun === operations) continue
    const operation = ending ?? begin()
    const answer = ending?.finish()
    const type = ending === undefined ? 'invoke' : answer === undefined ? 'fail' : 'ok'
    if (!open.delete(client)) open.set(client, operation)
    if (ending === undefined) begun++
    yield `{:type :${type}, :f :${operation.f}, :value ${answer ?? operation.value}, :process ${client}, :time ${1_000 * index}, :index ${index++}}\n`
  }
}
