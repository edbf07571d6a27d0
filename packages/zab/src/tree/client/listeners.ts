import { countWithin } from '../../core/size.ts'
import { compareZxids, noZxid, type Zxid, zxidText } from '../../core/zxid.ts'
import type { TreeEvent } from '../event.ts'
import { watchesInMessage } from '../format.ts'
import type { Ask, Watch } from '../messages.ts'
import { Watches, weightOf } from '../watches.ts'

/** Hears of an event. */
export type Listener = (event: TreeEvent) => void

/** A watch that a request asks for. */
export interface Wish {
  readonly watch: Watch
  readonly listener: Listener
}

/** How often an event came. One transaction can cause equal events. */
interface Heard {
  readonly zxid: Zxid
  ever: number
  fromThisServer: number
}

/** The watches of a client. Their listeners hear of each event once, also when the session moves. */
export class Listeners {
  readonly #onError: (error: unknown) => void
  readonly #watches = new Watches<Listener>()
  readonly #wishes = new Set<Wish>()
  #seen: Zxid = noZxid
  /** The events after that one that the client has too. */
  readonly #heard = new Map<string, Heard>()

  constructor(onError: (error: unknown) => void) {
    this.#onError = onError
  }

  /** The client has every event up to this transaction. */
  get seen(): Zxid {
    return this.#seen
  }

  /** A request for a watch is under way. */
  wish(wish: Wish): void {
    this.#wishes.add(wish)
  }

  /** That request has ended. */
  settle(wish: Wish, isGranted: boolean): void {
    if (this.#wishes.delete(wish) && isGranted) this.#watches.add(wish.listener, wish.watch)
  }

  /** Removes a listener. Returns the watches that nobody has or wishes any more. */
  remove(listener: Listener): readonly Watch[] {
    const wished = [...this.#wishes].filter((one) => one.listener === listener)
    for (const wish of wished) this.settle(wish, true)
    return this.#watches.removeAll(listener).filter((watch) => !this.needs(watch))
  }

  /** Whether a listener has this watch, or wishes it. */
  needs(watch: Watch): boolean {
    const isSame = ({ watch: { kind, path } }: Wish): boolean =>
      kind === watch.kind && path === watch.path
    return this.#watches.has(watch) || [...this.#wishes].some(isSame)
  }

  /** The session has a new connection. Returns the requests that bring the watches there. */
  move(): readonly Ask[] {
    for (const heard of this.#heard.values()) heard.fromThisServer = 0
    const asks: Ask[] = []
    for (let left = this.#watches.all; left.length > 0; ) {
      const count = countWithin(left, watchesInMessage, ({ path }) => weightOf(path))
      const since = count === left.length ? this.#seen : null
      asks.push({ type: 'rewatch', watches: left.slice(0, count), since })
      left = left.slice(count)
    }
    return asks
  }

  /** Tells all whose watch gets the event, unless an earlier server has sent the event. */
  tell(event: TreeEvent): void {
    const { type, path, zxid } = event
    const name = `${zxidText(zxid)} ${type} ${path}`
    const heard = this.#heard.get(name) ?? { zxid, ever: 0, fromThisServer: 0 }
    this.#heard.set(name, heard)
    if (++heard.fromThisServer <= heard.ever) return
    heard.ever++
    for (const listener of this.#watches.fire(event)) {
      try {
        const result: unknown = listener(event)
        if (result instanceof Promise) result.catch(this.#onError)
      } catch (error) {
        this.#onError(error)
      }
    }
  }

  /** The client has every event up to a transaction. */
  complete(upTo: Zxid): void {
    if (compareZxids(upTo, this.#seen) <= 0) return
    this.#seen = upTo
    for (const [name, { zxid }] of this.#heard) {
      if (compareZxids(zxid, upTo) <= 0) this.#heard.delete(name)
    }
  }
}
