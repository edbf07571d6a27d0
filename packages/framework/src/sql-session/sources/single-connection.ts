import type { DataSource, SqlConnection } from '../data-source.ts'
import { KeyLocks, type WaitOptions } from '../key-locks.ts'

/** Lends the only connection of an embedded database to one session after the other. */
export function singleConnection(
  execute: SqlConnection['execute'],
  options: WaitOptions,
): DataSource['connect'] {
  const locks = new KeyLocks('the only connection', options)
  return async () => {
    const free = (): void => locks.release('', connection)
    const connection: SqlConnection = {
      execute,
      release(isBroken) {
        // The connection cannot be replaced, and the next session must not join an old transaction.
        if (isBroken) void execute('rollback', []).then(free, free)
        else free()
      },
    }
    await locks.acquire('', connection)
    return connection
  }
}
