import { inFormOf } from '../query-forms.ts'
import type { PostgresConnection } from './postgres-client.ts'

/** The `query` of `pg`, in any of its forms. */
type Run = (...statement: readonly unknown[]) => unknown

/** A transaction whose `BEGIN` may still be in flight. Both functions keep the order of their calls. */
interface Begun<Query> {
  /** The `query` of the client. */
  readonly query: Query
  readonly whenBegun: <Result>(send: () => Promise<Result>) => Promise<Result>
  /** The rows of the last statement of the opening, once it is answered. */
  readonly shown: () => readonly unknown[]
}

/**
 * Begins a transaction by the statements of `opening`, and does not wait for the reply. So the
 * round trip overlaps with whatever the program does next, such as beginning another branch.
 *
 * No statement is sent before the transaction has begun, because it would commit by itself. If the
 * transaction cannot begin, all statements fail with that error.
 */
export function begin<Client extends Pick<PostgresConnection, 'query'>>(
  client: Client,
  opening: readonly string[],
): Begun<Client['query']> {
  const run: Run = (...statement) => (client.query as Run)(...statement)
  const begun = client.query(opening.join('; '))
  let hasBegun = false
  let shown: readonly unknown[] = []
  begun.then(
    (answer) => {
      hasBegun = true
      // Several statements have a result each.
      shown = [answer].flat().at(-1)?.rows ?? []
    },
    () => undefined,
  )
  const query: Run = (...statement) =>
    hasBegun
      ? run(...statement)
      : inFormOf(
          statement,
          begun.then(() => run(...statement)),
        )
  return {
    query: query as Client['query'],
    whenBegun: (send) => (hasBegun ? send() : begun.then(send)),
    shown: () => shown,
  }
}
