import {
  type DataSource,
  Namespace,
  type NamespaceOptions,
  type SqlConnection,
} from '../../src/sql-session/index.ts'

/** A database of numbered cells. Each transaction reads a snapshot, and the last commit wins. */
export class Cells implements DataSource {
  readonly committed = new Map<unknown, unknown>()
  reads = 0
  lent = 0
  /** Runs after each statement. It may delay the answer, or lose it by throwing. */
  afterStatement: (sql: string) => unknown = () => undefined

  placeholder(): string {
    return '?'
  }

  async connect(): Promise<SqlConnection> {
    this.lent += 1
    let [snapshot, written] = [this.committed, this.committed]
    return {
      execute: async (sql, [id, value]) => {
        if (sql === 'begin') [snapshot, written] = [new Map(this.committed), new Map()]
        if (sql === 'commit') for (const cell of written) this.committed.set(...cell)
        if (sql === 'write ? ?') written.set(id, value)
        if (sql === 'read ?') this.reads += 1
        const rows = [{ value: written.get(id) ?? snapshot.get(id) ?? 0 }]
        await this.afterStatement(sql)
        return { rows, rowCount: 1 }
      },
      release: () => void (this.lent -= 1),
    }
  }
}

/** The statements of the cells, with every option. */
export function cellStatements(options?: NamespaceOptions, name = 'cells') {
  const namespace = new Namespace(name, options)
  const select = namespace.select.bind(namespace)<{ id: number }, { value: number }>
  const update = namespace.update.bind(namespace)<{ id: number; value: number }>
  return {
    namespace,
    read: select('read', 'read #{id}'),
    readUnshared: select('readUnshared', 'read #{id}', { useCache: false }),
    readFlushing: select('readFlushing', 'read #{id}', { flushCache: true }),
    write: update('write', 'write #{id} #{value}'),
    writeQuietly: update('writeQuietly', 'write #{id} #{value}', { flushCache: false }),
  }
}
