import { checkOptions, option } from '@lockstep/process/async'
import { warnOfMisspelling } from '@lockstep/process/internal'
import type { TreeClient } from '../tree/client/client.ts'
import type { TreeCallOptions } from '../tree/client/options.ts'
import { orThrow } from '../tree/client/outcome.ts'
import { createEntry, deleteEntry, entriesOf } from './entries.ts'
import { ensurePath, retry, waitFor } from './steps.ts'

/**
 * Waits until `count` callers wait at this path. A caller that gave up, or whose session ended, no longer
 * counts. The barrier then stays open, so take another path for the next round.
 *
 * @throws {TreeError} if the session ends, or the tree refuses a step. Throws the reason of an aborted signal.
 */
export async function waitAtBarrier(
  client: TreeClient,
  path: string,
  count: number,
  options: TreeCallOptions = {},
): Promise<void> {
  warnOfMisspelling(options, ['signal'])
  const { signal } = options
  checkOptions({ count }, { count: option.required(option.count()) })
  const [waiting, open] = [`${path}/waiting`, `${path}/open`]
  const own = await createEntry(client, waiting, '', { signal })
  try {
    const names = await entriesOf(client, waiting, { signal })
    if (names.length >= count) await ensurePath(client, open, { signal })
    await waitFor(
      client,
      signal,
      async (watch) =>
        orThrow(await retry(() => client.exists(open, watch), { signal })) ?? undefined,
    )
  } finally {
    void deleteEntry(client, own)
  }
}
