import type { Signal } from '@lockstep/process'
import { DriverError } from '../driver-error.ts'
import type { ServerRisk } from '../server-risks.ts'
import type { SqlConnection, SqlDefaults, SqlResult, SqlRunner, TextRow } from './port.ts'
import type { SqlServer } from './versions.ts'

/** A server's version, session defaults and durability risks. */
export interface Probe {
  readonly server: SqlServer | undefined
  /** Only those that differ from the standard defaults are required. */
  readonly defaults?: Partial<SqlDefaults>
  readonly risks?: readonly ServerRisk[]
}

/** The result of a statement that was meant to autocommit. */
export interface Autocommitted {
  readonly result: SqlResult<TextRow>
  /** False if the statement has joined a transaction of the application. */
  readonly isCommitted: boolean
}

/** Runs one statement in one round trip. Its commit waits for the disk, whatever the session's settings are. */
export type Autocommit = (sql: string, values?: readonly string[]) => Promise<Autocommitted>

/** The operations that differ between client libraries. `CommonDriver` builds on them. */
export interface SqlAdapter<Client> {
  /** Runs statements directly on the application's client. */
  readonly direct: SqlRunner
  /** The query for a `Probe`. Absent for a custom client. */
  readonly probe?: { readonly sql: string; read(row: TextRow): Probe } | undefined
  /** Runs on the application's client. Absent for a custom client. */
  readonly autocommit?: Autocommit | undefined
  readonly source:
    | {
        readonly type: 'pool'
        readonly size: number | undefined
        connect(signal: Signal | undefined): Promise<SqlConnection<Client>>
        /** The `autocommit` of one pooled connection. */
        autocommitOn?(this: void, client: Client): Autocommit
      }
    | {
        readonly type: 'single'
        readonly client: Client
        /** Whether the application has begun a transaction. False if the client cannot tell. */
        isInTransaction(): boolean | Promise<boolean>
      }
}

/** Adapts a bare `query`. Its connections are unknown, so statements run concurrently and never in a transaction. */
export function statementsOnly(direct: SqlRunner): SqlAdapter<never> {
  const text = 'transactions need a client of pg, mysql2, node:sqlite or PGlite, not only query()'
  const connect = (): Promise<never> => Promise.reject(new DriverError('unsupported-client', text))
  return { direct, source: { type: 'pool', size: undefined, connect } }
}
