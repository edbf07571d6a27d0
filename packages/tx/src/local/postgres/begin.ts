import { inQueryForm } from '@lockstep/drivers/internal'
import type { PostgresConnection } from './postgres-client.ts'

/** The `query` of `pg`, in any of its forms. */
type Run = (...statement: readonly unknown[]) => unknown

/** A transaction whose `BEGIN` may still be in flight. Both functions keep the order of their calls. */
interface OpeningTransaction<Query> {
  readonly query: Query
  readonly whenBegun: <Result>(send: () => Promise<Result>) => Promise<Result>
  /** The rows of the last opening statement, once it has completed. */
  readonly openingRows: () => readonly unknown[]
}

/**
 * Begins a transaction by the statements of `opening`, and does not wait for the reply. So the round trip
 * overlaps with whatever the application does next, such as beginning another branch.
 *
 * No statement is sent before the transaction has begun, because it would commit by itself. If the
 * transaction cannot begin, all statements fail with that error.
 */
export function begin<Client extends Pick<PostgresConnection, 'query'>>(
  client: Client,
  opening: readonly string[],
): OpeningTransaction<Client['query']> {
  const run: Run = (...statement) => (client.query as Run)(...statement)
  const begun = client.query(opening.join('; '))
  let hasBegun = false
  let openingRows: readonly unknown[] = []
  begun.then(
    (result) => {
      hasBegun = true
      // Several statements have a result each.
      openingRows = [result].flat().at(-1)?.rows ?? []
    },
    () => undefined,
  )
  const query: Run = (...statement) =>
    hasBegun
      ? run(...statement)
      : inQueryForm(
          statement,
          begun.then(() => run(...statement)),
        )
  return {
    query: query as Client['query'],
    whenBegun: (send) => (hasBegun ? send() : begun.then(send)),
    openingRows: () => openingRows,
  }
}
