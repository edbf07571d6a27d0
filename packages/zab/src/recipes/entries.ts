/** Entries are the ephemeral sequential znodes with which clients queue. */
import { orAborted } from '@lockstep/process'
import type { TreeClient } from '../tree/client/client.ts'
import type { Listener } from '../tree/client/listeners.ts'
import {
  failedWith,
  isTransient,
  orThrow,
  TreeError,
  type TreeOutcome,
} from '../tree/client/outcome.ts'
import { ensurePath, retry, type RetryLimits, uniqueName } from './steps.ts'

/** The number at the end of an entry's name. Other children, such as the path of another recipe, have none. */
const sequence = /-\d{10,}$/

/** The names of the entries below a parent, the oldest first, however many there are. */
export async function entriesOf(
  client: TreeClient,
  parent: string,
  limits: RetryLimits,
  watch?: Listener,
): Promise<readonly string[]> {
  const whole = await retry(() => client.children(parent, watch), limits)
  const names = failedWith(whole, 'too-large')
    ? await inPages(client, parent, limits, watch)
    : orThrow(whole)
  const numberOf = (name: string): number => Number(name.slice(name.lastIndexOf('-') + 1))
  return names.filter((name) => sequence.test(name)).toSorted((a, b) => numberOf(a) - numberOf(b))
}

/** The pages have every child that was there throughout. The watch reports all others. */
async function inPages(
  client: TreeClient,
  parent: string,
  limits: RetryLimits,
  watch: Listener | undefined,
): Promise<readonly string[]> {
  const names: string[] = []
  for (;;) {
    const options = { after: names.at(-1), watch }
    const page = orThrow(await retry(() => client.childrenPage(parent, options), limits))
    names.push(...page.names)
    if (!page.hasMore) return names
  }
}

/** How often to create a parent that is deleted again before it gets its child. */
const parentsMax = 5

/** Creates exactly one entry below a parent. Returns its path. */
export async function createEntry(
  client: TreeClient,
  parent: string,
  data: string,
  limits: RetryLimits,
): Promise<string> {
  for (let attempt = 1; ; attempt++) {
    try {
      await ensurePath(client, parent, limits)
      return await createProtected(client, parent, data, limits)
    } catch (error) {
      const isParentGone = error instanceof TreeError && error.code === 'no-node'
      if (!isParentGone || attempt === parentsMax) throw error
    }
  }
}

async function createProtected(
  client: TreeClient,
  parent: string,
  data: string,
  limits: RetryLimits,
): Promise<string> {
  const prefix = `${uniqueName(client)}-`
  const options = { mode: 'ephemeral', sequential: true } as const
  for (;;) {
    let isDecided = false
    try {
      const creating = client.create(`${parent}/${prefix}`, data, options)
      const created = await orAborted(creating, limits.signal)
      isDecided = !isTransient(created)
      const own = isDecided ? orThrow(created).path : await find(client, parent, prefix, limits)
      if (own !== undefined) return own
    } catch (error) {
      // The node may still be created, and must not keep others waiting.
      if (!isDecided) void withdraw(client, parent, prefix)
      throw error
    }
  }
}

/** After a lost response, finds the znode by its unique name prefix, like Curator's protected mode. */
async function find(
  client: TreeClient,
  parent: string,
  prefix: string,
  limits: RetryLimits,
): Promise<string | undefined> {
  // The leader may have the write, and the server of this client not yet.
  orThrow(await retry(() => client.sync(), limits))
  const first = { after: prefix, limit: 1 }
  const [name] = orThrow(await retry(() => client.childrenPage(parent, first), limits)).names
  return name?.startsWith(prefix) === true ? `${parent}/${name}` : undefined
}

async function withdraw(client: TreeClient, parent: string, prefix: string): Promise<void> {
  try {
    const own = await find(client, parent, prefix, {})
    if (own !== undefined) await deleteEntry(client, own)
  } catch (error) {
    // The session or the parent is gone, and the node with it.
    if (!(error instanceof TreeError)) throw error
  }
}

/** Deletes a znode whose path is never reused, retrying as long as the session lives. */
export function deleteEntry(client: TreeClient, path: string): Promise<TreeOutcome<unknown>> {
  return retry(() => client.delete(path))
}
