import { expect } from 'vitest'

/** An id, a token or a worker id. One without `isHeld` is used for ever, and all later ones must be higher. */
export interface Grant {
  readonly value: bigint
  readonly isHeld?: () => boolean
}

/** Takes one value with a new object, which remembers no earlier one. */
export type Store<Client> = (client: Client) => Promise<Grant>

/** Lends a new client. */
export type Connection<Client> = (work: (client: Client) => Promise<Grant>) => Promise<Grant>

/** All that one server is tried with. */
export interface Crossing<Client> {
  readonly stores: Readonly<Record<string, Store<Client>>>
  /** The first one also reads what the server has kept. */
  readonly connections: Readonly<Record<string, Connection<Client>>>
  /** Runs before each case. */
  readonly before?: (store: string) => Promise<void>
  /** The crashes and evictions. All pairs run before the first, and one connection before each other one. */
  readonly faults: readonly (() => Promise<void>)[]
}

/**
 * Runs every store on every connection, and says of each pair whether it is `unique` or `refused`.
 *
 * A synchronous commit also flushes all earlier ones, so a crash can only take back the last case. Each fault
 * therefore follows another store and another connection.
 */
export async function crossed<Client>(
  { stores, connections, before, faults }: Crossing<Client>,
  setting: string,
): Promise<readonly string[]> {
  const outcomes = new Set<string>()
  const given = new Map<string, readonly Grant[]>()
  const attempt = async (store: string, connection: string): Promise<void> => {
    const outcome = await connections[connection]!(stores[store]!).then(
      (grant) => {
        const earlier = given.get(store) ?? []
        given.set(store, [...earlier, grant])
        return earlier.some((other) => repeats(grant, other)) ? 'repeated' : 'unique'
      },
      (error: unknown) => refusal(error, setting),
    )
    outcomes.add(`${store} on ${connection}: ${outcome}`)
  }
  const [storeNames, connectionNames] = [Object.keys(stores), Object.keys(connections)]
  for (const [round, fault] of faults.entries()) {
    for (const connection of endingWith(connectionNames, round).slice(round === 0 ? 0 : -1)) {
      for (const store of endingWith(storeNames, round)) {
        await before?.(store)
        await attempt(store, connection)
      }
    }
    if (given.size === 0) break
    await fault()
    for (const store of storeNames) await attempt(store, connectionNames[0]!)
  }
  return [...outcomes].toSorted()
}

function repeats({ value }: Grant, earlier: Grant): boolean {
  return earlier.isHeld === undefined
    ? value <= earlier.value
    : value === earlier.value && earlier.isHeld()
}

/** A refusal names the setting or the connection that is at fault. */
function refusal(error: unknown, setting: string): 'refused' {
  if (Reflect.get(Object(error), 'code') !== 'invalid-option') throw error
  const [name] = setting.split(' ')
  expect(String(error)).toMatch(new RegExp(`${name}|in a transaction|pool_mode`))
  return 'refused'
}

function endingWith<Item>(items: readonly Item[], last: number): readonly Item[] {
  const first = (last + 1) % items.length
  return [...items.slice(first), ...items.slice(0, first)]
}
