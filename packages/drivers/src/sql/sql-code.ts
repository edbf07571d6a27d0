import { maskSpans } from '@lockstep/process/internal'
import type { SqlDialect } from './port.ts'

/** Blanks out comments and quoted text with spaces, which preserves positions. An executable comment's content stays. */
export function codeOf(sql: string, dialect: SqlDialect): string {
  return maskSpans(sql, dialect, { comment: ' ', quoted: ' ', marker: ' ' })
}
