/** Tells whether tables still have the columns and triggers that the catalog has for them. */
import type { Statement } from '../../local/port.ts'
import type { Engine } from './engine.ts'

interface Fingerprinted {
  readonly name: string
  readonly fingerprint: string
}

/** A probe takes a round trip for each table, while one query reads all fingerprints. */
const probedMax = 16

/** Reads the fingerprints of one or more tables. */
export async function readFingerprints(
  engine: Engine,
  run: Statement,
  names: readonly string[],
): Promise<readonly string[]> {
  const columns = names.map((name, at) => `${engine.fingerprint(name)} as fingerprint${at}`)
  const [row = {}] = await run(`select ${columns.join(', ')} limit 1`)
  return names.map((_, at) => String(row[`fingerprint${at}`]))
}

/** Call this after a statement, while its locks keep migrations out. */
export async function areCurrent(
  engine: Engine,
  run: Statement,
  tables: readonly Fingerprinted[],
): Promise<boolean> {
  const compare = async (some: readonly Fingerprinted[]): Promise<boolean> => {
    const names = some.map(({ name }) => name)
    const found = await readFingerprints(engine, run, names)
    return some.every(({ fingerprint }, at) => fingerprint === found[at])
  }
  if (tables.length === 0) return true
  if (run.isAtVersion === undefined || tables.length > probedMax) return await compare(tables)
  for (const table of tables)
    if (!(await run.isAtVersion(table.name, table.fingerprint, () => compare([table]))))
      return false
  return true
}
