import type { SqlDialect } from '@lockstep/drivers'
import { inBackticks } from './tokens.ts'

/** Quotes a name from the catalog. */
export function quoteName(name: string, dialect: SqlDialect): string {
  return dialect === 'postgres' ? `"${name.replaceAll('"', '""')}"` : inBackticks(name)
}
