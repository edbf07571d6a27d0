import type { Signal } from '@lockstep/process'
import { DriverError } from '../driver-error.ts'
import type { ServerRisk } from '../server-risks.ts'
import type { SqlConnection, SqlDefaults, SqlResult, SqlRunner, TextRow } from './port.ts'
import type { SqlServer } from './versions.ts'

/** What a server says of itself, and of the defaults of its sessions. */
export interface Probe {
  readonly server: SqlServer | undefined
  /** Only those that are unusual need to be there. */
  readonly defaults?: Partial<SqlDefaults>
  readonly risks?: readonly ServerRisk[]
}

/** The result of a statement that was meant to commit by itself. */
export interface Autocommitted {
  readonly result: SqlResult<TextRow>
  /** False if the statement has joined a transaction of the application. */
  readonly isCommitted: boolean
}

/** Runs one statement in one round trip. Its commit waits for the disk, whatever the session's settings are. */
export type Autocommit = (sql: string, values?: readonly string[]) => Promise<Autocommitted>

/** What differs between the client libraries. `CommonDriver` builds the rest on it. */
export interface SqlAdapter<Client> {
  /** Runs statements on the client that was given. */
  readonly direct: SqlRunner
  /** The query for a `Probe`. Left out for a client that an application wrote itself. */
  readonly probe?: { readonly sql: string; read(row: TextRow): Probe } | undefined
  /** Runs on the client that was given. Left out like `probe`. */
  readonly autocommit?: Autocommit | undefined
  readonly source:
    | {
        readonly type: 'pool'
        readonly size: number | undefined
        connect(signal: Signal | undefined): Promise<SqlConnection<Client>>
        /** The `autocommit` of one lent client. */
        autocommitOn?(this: void, client: Client): Autocommit
      }
    | {
        readonly type: 'single'
        readonly client: Client
        /** Whether the application has begun a transaction. False if the client cannot tell. */
        isInTransaction(): boolean | Promise<boolean>
      }
}

/** Nobody knows what is behind a bare `query`, so its statements run side by side, and never in a transaction. */
export function statementsOnly(direct: SqlRunner): SqlAdapter<never> {
  const text = 'transactions need a client of pg, mysql2, node:sqlite or PGlite, not only query()'
  const connect = (): Promise<never> => Promise.reject(new DriverError('unsupported-client', text))
  return { direct, source: { type: 'pool', size: undefined, connect } }
}
