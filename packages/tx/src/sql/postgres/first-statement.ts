/**
 * Sends `BEGIN` and the first statement of a transaction in one packet, which saves a round trip.
 *
 * The packet has one Sync message, at its end. After an error PostgreSQL skips everything up to there.
 * So the statement never runs outside of the transaction (manual of PostgreSQL, 'Pipelining').
 */
import type { PostgresConnection } from './postgres-pool.ts'

/** What `pg` hands to a query that submits itself, such as a cursor. */
interface Wire {
  readonly stream: { cork?(): void; uncork?(): void }
  parse(statement: { readonly text: string }): void
  bind(portal: object): void
  execute(portal: object): void
}

/** The class `Query` of `pg`. */
interface Query {
  submit(wire: Wire): unknown
  handleCommandComplete(...heard: unknown[]): void
}

interface QueryClass {
  new (
    text: string,
    values: readonly unknown[],
    ended: (error: unknown, result: unknown) => void,
  ): Query
  readonly prototype: Query
}

/** A statement on its way, behind those that begin its transaction. */
export interface FirstStatement {
  readonly begun: Promise<void>
  readonly answer: Promise<unknown>
}

/**
 * Sends a statement behind those that begin a transaction. Returns `undefined`, and sends nothing, unless
 * the connection is a client of `pg` in JavaScript and the statement is a text with values.
 */
export function sendBehind(
  connection: PostgresConnection,
  opening: readonly string[],
  [text, values, callback]: readonly unknown[],
): FirstStatement | undefined {
  const { Query } = connection.constructor as { readonly Query?: QueryClass }
  if (Query === undefined || !('handleCommandComplete' in Query.prototype)) return undefined
  // Without values `pg` uses the simple protocol, which has no Sync.
  const hasValues = Array.isArray(values) && values.length > 0
  if (typeof text !== 'string' || text === '' || !hasValues || callback !== undefined)
    return undefined
  const begun = settling<void>()
  const answer = settling<unknown>()
  const query = new Query(text, values, (error, result) => {
    if (error === null) return answer.resolve(result)
    begun.reject(error)
    answer.reject(error)
  })
  query.submit = (wire) => {
    wire.stream.cork?.()
    try {
      for (const one of opening) {
        wire.parse({ text: one })
        wire.bind({})
        wire.execute({})
      }
      return Query.prototype.submit.call(query, wire)
    } finally {
      wire.stream.uncork?.()
    }
  }
  let left = opening.length
  query.handleCommandComplete = (...heard) => {
    if (left === 0) Query.prototype.handleCommandComplete.apply(query, heard)
    else if (--left === 0) begun.resolve()
  }
  ;(connection.query as (query: unknown) => unknown)(query)
  return { begun: begun.promise, answer: answer.promise }
}

interface Settling<Value> {
  readonly promise: Promise<Value>
  readonly resolve: (value: Value) => void
  readonly reject: (error: unknown) => void
}

/** `Promise.withResolvers`, which Node 20 lacks. */
function settling<Value>(): Settling<Value> {
  let resolve!: Settling<Value>['resolve']
  let reject!: Settling<Value>['reject']
  const promise = new Promise<Value>((...ends) => {
    ;[resolve, reject] = ends
  })
  return { promise, resolve, reject }
}
