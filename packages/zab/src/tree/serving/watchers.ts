import type { Zxid } from '../../core/zxid.ts'
import { allows } from '../acl.ts'
import type { TreeConfig } from '../config.ts'
import type { GuardedEvent, TreeEvent } from '../event.ts'
import type { Watch } from '../messages.ts'
import { isOneShot } from '../watch.ts'
import { Watches, weightOf } from '../watches.ts'
import type { Connection } from './connection.ts'
import { RecentEvents } from './recent-events.ts'

/** A node can have a watch of each kind. */
const kinds = 4

/** Which connections of a server hear of which events. */
export class Watchers {
  readonly #config: TreeConfig
  readonly #watches = new Watches<Connection>()
  readonly #recent: RecentEvents
  /** The watches that a connection has brought from another server so far. */
  readonly #brought = new Map<Connection, readonly Watch[]>()

  /** Knows the events after the transaction `after`. */
  constructor(config: TreeConfig, after: Zxid) {
    this.#config = config
    this.#recent = new RecentEvents(after, config.eventsKept)
  }

  /** At least so many connections have watches here, or are bringing some. */
  get connections(): number {
    return Math.max(this.#watches.owners, this.#brought.size)
  }

  /** Returns false if the connection has too many watches. */
  add(connection: Connection, watch: Watch): boolean {
    if (this.#watches.count(connection) >= this.#config.watchesMax) return false
    this.#watches.add(connection, watch)
    return true
  }

  remove(connection: Connection, watch: Watch): void {
    this.#watches.remove(connection, watch)
  }

  /** The nodes that a connection watches. */
  pathsOf(connection: Connection): Iterable<string> {
    return this.#watches.pathsOf(connection)
  }

  /** The connection is over. */
  forget(connection: Connection): void {
    this.#watches.removeAll(connection)
    this.#brought.delete(connection)
  }

  /** The connections that hear of a new event. */
  fire(guarded: GuardedEvent): ReadonlySet<Connection> {
    this.#recent.add(guarded)
    return hearersOf(guarded, this.#watches)
  }

  /** Keeps watches until `resume`. Returns false if no connection can have had so many. */
  bring(connection: Connection, watches: readonly Watch[]): boolean {
    const all = [...(this.#brought.get(connection) ?? []), ...watches]
    const weight = all.reduce((sum, { path }) => sum + weightOf(path), 0)
    if (weight + this.#watches.count(connection) > kinds * this.#config.watchesMax) return false
    this.#brought.set(connection, all)
    return true
  }

  /** Sets the watches that a connection brought. Returns their events after `since`, up to `now`. */
  resume(connection: Connection, since: Zxid, now: Zxid): readonly TreeEvent[] {
    const brought = this.#brought.get(connection) ?? []
    this.#brought.delete(connection)
    const own = new Watches<Connection>()
    for (const watch of brought) own.add(connection, watch)
    const heard = this.#recent.since(since)?.filter((one) => hearersOf(one, own).size > 0)
    if (heard !== undefined && heard.length <= this.#config.newsMax) {
      for (const watch of own.all) this.#watches.add(connection, watch)
      return heard.map(({ event }) => event)
    }
    for (const watch of brought) if (!isOneShot(watch)) this.#watches.add(connection, watch)
    const paths = new Set(brought.map(({ path }) => path))
    return Array.from(paths, (path) => ({ type: 'missed', path, zxid: now }))
  }
}

function hearersOf(
  { event, acl }: GuardedEvent,
  watches: Watches<Connection>,
): ReadonlySet<Connection> {
  return watches.fire(event, ({ who }) => allows(acl, who, 'read'))
}
