/** Engines on SQLite, for which time passes only when a test says so. */
import { DatabaseSync } from 'node:sqlite'
import { afterEach, beforeEach, onTestFinished, vi } from 'vitest'
import { SqlSagas } from '../../src/sql-sagas/index.ts'

/** Lets the tests of a file run on fake timers. */
export function useVirtualTime(): void {
  beforeEach(
    () =>
      void vi.useFakeTimers({
        now: 2 ** 41,
        toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'],
      }),
  )
  afterEach(() => void vi.useRealTimers())
}

export const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms)
export const clock = {
  wall: () => Date.now(),
  elapsed: () => Date.now(),
  sleep: (ms, { signal } = {}) =>
    new Promise<void>((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason)
      const timer = setTimeout(resolve, ms)
      signal?.addEventListener('abort', () => (clearTimeout(timer), reject(signal.reason)))
    }),
}
export const failing = () => Promise.reject(new Error('down'))

export async function opened(sagas, options = {}, database = new DatabaseSync(':memory:')) {
  const heard: string[] = []
  const hear = (what) => (id, more) =>
    void heard.push(`${what} ${id?.message ?? id} ${more?.message ?? more ?? ''}`.trim())
  const observer = Object.fromEntries(
    ['failed', 'undoing', 'ended', 'parked', 'stalled'].map((what) => [what, hear(what)]),
  )
  const engine = await SqlSagas.open({
    name: 'shop',
    sagas,
    database,
    clock,
    observer,
    pollMs: 100,
    leaseMs: 3e6,
    ...options,
  })
  onTestFinished(() => engine.close())
  const start = async (id = '1', more = {}, saga = sagas[0]) => (
    await engine.start(saga, null, { id, ...more }), await pass()
  )
  /** The state of a saga, and in how many milliseconds it is due. */
  const standing = (id = '1') => {
    const { state, due } = database
      .prepare('select state, due from lockstep_saga where id = ?')
      .get(id)
    return state === 'waiting' ? [state, due - Date.now()] : [state]
  }
  return { engine, database, heard, start, standing }
}
