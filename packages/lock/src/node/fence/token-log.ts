import type { RecordLog } from '@lockstep/host/wal'
import { LockError } from '@lockstep/lock'
import { assert } from '@lockstep/process'

type TokenRecord = readonly [resource: string, token: number]

/** After this many records, the log is compacted to one record for each resource. */
const recordsMax = 10_000

/** Persists the highest token of each resource. */
export class TokenLog {
  readonly #log: RecordLog
  readonly #tokens: Map<string, number>
  #records: number

  private constructor(log: RecordLog) {
    this.#log = log
    const { snapshot = [], entries } = log.saved
    this.#tokens = new Map([...recordsIn(snapshot), ...recordsIn(entries)])
    this.#records = entries.length
  }

  /** Opens the log in a directory, which belongs to this process until `close`. */
  static async open(directory: string): Promise<TokenLog> {
    const wal = await import('@lockstep/host/wal').catch(explainMissing)
    const log = await wal.RecordLog.open(directory)
    try {
      return new TokenLog(log)
    } catch (error) {
      await log.close()
      throw error
    }
  }

  get size(): number {
    return this.#tokens.size
  }

  highest(resource: string): number {
    return this.#tokens.get(resource) ?? 0
  }

  /** Resolves when the token is durable. */
  raise(resource: string, token: number): Promise<void> {
    assert(token > this.highest(resource), 'the token of a resource only rises')
    this.#tokens.set(resource, token)
    const appended = this.#log.append([resource, token])
    if (++this.#records >= Math.max(recordsMax, 2 * this.#tokens.size)) {
      this.#log.compact([...this.#tokens])
      this.#records = 0
    }
    return appended
  }

  close(): Promise<void> {
    return this.#log.close()
  }
}

function explainMissing(cause: NodeJS.ErrnoException): never {
  if (cause.code !== 'ERR_MODULE_NOT_FOUND') throw cause
  const text = 'HttpFence keeps its tokens in the log of @lockstep/host: install that package too'
  throw new LockError('invalid-option', text, { cause })
}

function recordsIn(saved: unknown): readonly TokenRecord[] {
  if (Array.isArray(saved) && saved.every(isRecord)) return saved
  const text = 'this directory holds something other than fencing tokens: give the fence its own'
  throw new LockError('unavailable', text, { kind: 'corrupt' })
}

function isRecord(value: unknown): value is TokenRecord {
  return Array.isArray(value) && typeof value[0] === 'string' && Number.isSafeInteger(value[1])
}
