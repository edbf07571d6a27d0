import { type Signal, throwIfAborted } from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import type { TreeClient } from '../tree/client/client.ts'
import type { TreeCallOptions } from '../tree/client/options.ts'
import { TreeError } from '../tree/client/outcome.ts'

/**
 * Runs work in a session, and restarts it in a new one whenever the session has expired. The work should
 * create the ephemeral nodes and watches that it needs, and must return or throw once `client.ended` is
 * aborted, as all recipes do. Each client is closed afterwards.
 *
 * The signal closes the current client, and then rejects with its reason. An error of `connect` ends it too.
 */
export async function acrossSessions<Value>(
  connect: () => TreeClient | Promise<TreeClient>,
  work: (client: TreeClient) => Promise<Value>,
  options: TreeCallOptions = {},
): Promise<Value> {
  warnOfMisspelling(options, ['signal'])
  const { signal } = options
  for (;;) {
    throwIfAborted(signal)
    const done = await inSession(await connect(), work, signal)
    if (done !== undefined) return done.value
  }
}

/** Returns `undefined` if the session expired or the signal was aborted, whatever the work returned. */
async function inSession<Value>(
  client: TreeClient,
  work: (client: TreeClient) => Promise<Value>,
  signal: Signal | undefined,
): Promise<{ readonly value: Value } | undefined> {
  const close = (): void => void client.close()
  const isCutShort = (): boolean => signal?.aborted === true || client.hasExpired
  signal?.addEventListener('abort', close)
  try {
    throwIfAborted(signal)
    const value = await work(client)
    return isCutShort() ? undefined : { value }
  } catch (error) {
    if (error instanceof TreeError && isCutShort()) return undefined
    throw error
  } finally {
    signal?.removeEventListener('abort', close)
    await client.close()
  }
}
