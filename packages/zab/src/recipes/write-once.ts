import { type Signal, throwIfAborted } from '@lockstep/process'
import { Semaphore } from '@lockstep/process/async'
import type { TreeClient } from '../tree/client/client.ts'
import { failed, failedWith, isTransient, TreeError } from '../tree/client/outcome.ts'
import type { Write } from '../tree/operation.ts'
import { deleteEntry } from './entries.ts'
import { uniqueName } from './steps.ts'

/** The maximum number of concurrent receipts per client. They count among the ephemeral nodes of its session. */
const receiptsMax = 256

const permits = new WeakMap<TreeClient, Semaphore>()

/**
 * Does a write exactly once. The same transaction creates a marker znode (receipt) below `receipts`, so a second attempt
 * fails if the first one worked. Returns false if the node of the write, or its parent, does not exist.
 *
 * @throws {TreeError} with the code `unknown` if a response was lost, and the session ended or may have.
 */
export function writeOnce(
  client: TreeClient,
  receipts: string,
  write: Write,
  signal: Signal | undefined,
): Promise<boolean> {
  const own = permits.get(client) ?? new Semaphore(receiptsMax)
  permits.set(client, own)
  return own.run(() => attempt(client, `${receipts}/${uniqueName(client)}`, write, signal), signal)
}

async function attempt(
  client: TreeClient,
  path: string,
  write: Write,
  signal: Signal | undefined,
): Promise<boolean> {
  const receipt: Write = { type: 'create', path, data: '', mode: 'ephemeral', sequential: false }
  let mayExist = false
  try {
    while (!client.mayHaveExpired) {
      if (!mayExist) throwIfAborted(signal)
      const outcome = await client.multi([receipt, write])
      const isDone = outcome.type === 'ok' || failedWith(outcome, 'node-exists')
      mayExist ||= isDone || outcome.type === 'unknown'
      if (isDone) return true
      if (outcome.type !== 'failed' || isTransient(outcome)) continue
      if (outcome.code === 'no-node' && outcome.write === 1) return false
      throw new TreeError(mayExist && outcome.write === 0 ? undecided : outcome)
    }
    throw new TreeError(mayExist ? undecided : failed('no-answer'))
  } finally {
    if (mayExist) void deleteEntry(client, path)
  }
}

const undecided = {
  type: 'unknown',
  text: 'the response to a write was lost, and no server has reported its outcome within the session',
} as const
