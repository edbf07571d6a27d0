import type { Statement } from '../../local/port.ts'
import { caseless, type Names } from '../autocommit/names.ts'

const keyOf = (name: string): string =>
  `binary if(@@lower_case_table_names = 0, convert(${name} using utf8mb4), lower(convert(${name} using utf8mb4)))`

/**
 * An SQL condition: two expressions name the same database or table. A plain comparison in `information_schema`
 * ignores case and accents, except where the server looks a directory up by it.
 */
export function isSameName(one: string, other: string): string {
  return `(${keyOf(one)} = ${keyOf(other)})`
}

/** Reads the connection's database and `lower_case_table_names`. */
export async function namesOf(run: Statement): Promise<Names> {
  const [row = {}] = await run('select database() as name, @@lower_case_table_names + 0 as mode')
  const key = Number(row['mode']) === 0 ? (name: string): string => name : caseless
  return { database: key(String(row['name'])), key }
}
