import type { LockStore } from '../src/core/lock-store.ts'

/** The methods of a store as a plain object, so that a test can replace some of them. */
export function forwarding(store: LockStore): LockStore {
  return {
    hasSessions: store.hasSessions ?? false,
    waitersMax: store.waitersMax,
    ask: (claim, waits) => store.ask(claim, waits),
    extend: (claim) => store.extend(claim),
    leave: (claim) => store.leave(claim),
    listen: (client, woken) => store.listen(client, woken),
    holderOf: (resource) => store.holderOf(resource),
    close: () => store.close(),
  }
}
