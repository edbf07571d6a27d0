import { warnOfMisspelling } from '@lockstep/process/internal'
import type { TreeClient } from '../tree/client/client.ts'
import type { TreeCallOptions } from '../tree/client/options.ts'
import { failed, failedWith, orThrow, TreeError } from '../tree/client/outcome.ts'
import { checkRecipe, ensurePath, retry, type RetryLimits, waitFor } from './steps.ts'
import { writeOnce } from './write-once.ts'

/** How many of the oldest items a consumer tries before it lists again. Others may take them first. */
const candidates = 32

/** All items have this name, and a number. */
const prefix = 'item-'

/**
 * A queue for many producers and consumers. Each item is added once and taken once, even if responses are
 * lost. An item is gone once it is taken, even if its consumer crashes then. A `take` lists only the oldest
 * items, so it costs the same however long the queue is.
 *
 * Methods throw a `TreeError` if the session ends or the tree refuses a step, and the reason of an aborted
 * signal. A signal does not cancel an in-flight write, whose outcome would then be unknown. Such a write
 * throws `unknown` once no server has responded for a session timeout.
 */
export class Queue {
  readonly #client: TreeClient
  readonly #items: string
  readonly #receipts: string

  constructor(client: TreeClient, path: string) {
    checkRecipe(client, path)
    this.#client = client
    this.#items = `${path}/items`
    this.#receipts = `${path}/receipts`
  }

  /** Adds an item at the end. */
  async offer(data: string, options: TreeCallOptions = {}): Promise<void> {
    warnOfMisspelling(options, ['signal'])
    const { signal } = options
    await this.#prepare({ signal, whileSessionOf: this.#client })
    const item = {
      type: 'create',
      path: `${this.#items}/${prefix}`,
      data,
      mode: 'persistent',
      sequential: true,
    } as const
    if (!(await writeOnce(this.#client, this.#receipts, item, signal)))
      throw new TreeError(failed('no-node'))
  }

  /** Removes the oldest item and returns it. Waits while the queue is empty. */
  async take(options: TreeCallOptions = {}): Promise<string> {
    warnOfMisspelling(options, ['signal'])
    const { signal } = options
    const client = this.#client
    await this.#prepare({ signal })
    return waitFor(client, signal, async (watch) => {
      const oldest = { after: prefix, limit: candidates, watch }
      const page = await retry(() => client.childrenPage(this.#items, oldest), { signal })
      for (const name of orThrow(page).names) {
        const path = `${this.#items}/${name}`
        const item = await retry(() => client.get(path), { signal })
        if (failedWith(item, 'no-node')) continue
        const { data } = orThrow(item)
        const removal = { type: 'delete', path, version: null } as const
        if (await writeOnce(client, this.#receipts, removal, signal)) return data
      }
      return undefined
    })
  }

  async #prepare(limits: RetryLimits): Promise<void> {
    await Promise.all(
      [this.#items, this.#receipts].map((path) => ensurePath(this.#client, path, limits)),
    )
  }
}
