import type { Context, Message, NodeId, Process, RecoveredState } from '@lockstep/process'
import { CounterData, type CounterScriptRules } from './counter-data.ts'
import type { Eval, Evaled } from './messages.ts'

/** What stands on Redis's disk, as in its append-only file. */
export type RedisEntry = EvalEntry | { readonly evicted: string }

/** A script that ran. */
interface EvalEntry {
  readonly run: string
  readonly script: string
  readonly keys: readonly string[]
  readonly values: readonly string[]
}

/** A Redis that answers before it is durable, as Redis does: a crash takes along what it said last. It may evict keys. */
export class RedisServer implements Process<Message, RedisEntry> {
  readonly #context: Context<Message, RedisEntry>
  /** Each server process has a name of its own. */
  readonly #run: string
  readonly #evictShare: number
  readonly #data: CounterData

  constructor(
    context: Context<Message, RedisEntry>,
    evictShare: number,
    rules: CounterScriptRules,
  ) {
    this.#evictShare = evictShare
    this.#data = new CounterData(undefined, rules)
    this.#context = context
    this.#run = String(context.incarnation)
  }

  start({ entries }: RecoveredState<RedisEntry, unknown>): void {
    for (const entry of entries) {
      if ('evicted' in entry) this.#data.evict(entry.evicted)
      else this.#data.eval(entry.run, entry.script, entry.keys, entry.values)
    }
  }

  receive(from: NodeId, message: Message): void {
    if (message.type !== 'Eval') return
    const { id, script, keys, values } = message as Eval
    if (this.#evictShare > 0 && this.#context.random('evicts') < this.#evictShare) this.#evict(keys)
    const answer = this.#data.eval(this.#run, script, keys, values)
    this.#context.append({ run: this.#run, script, keys, values })
    const evaled: Evaled = { type: 'Evaled', re: id, answer }
    this.#context.send(from, evaled)
  }

  #evict(keys: readonly string[]): void {
    const evicted = keys[Math.floor(this.#context.random('evicted key') * keys.length)] ?? ''
    this.#data.evict(evicted)
    this.#context.append({ evicted })
    this.#context.mark('evicted a key')
  }

  timeout(): void {
    // It sets none.
  }

  view(): RedisView {
    return { is: 'redis', run: this.#run, last: this.#data.last }
  }
}

/** How Redis stands, for people. */
export interface RedisView {
  readonly is: 'redis'
  readonly run: string
  /** The number that it gave last, as far as it remembers. */
  readonly last: number
}
