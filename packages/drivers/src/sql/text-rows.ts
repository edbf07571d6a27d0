import { platform } from '@lockstep/process/internal'
import type { Row, SqlResult, TextRow } from './port.ts'

const decoder = new platform.TextDecoder('utf-8', { ignoreBOM: true })

/** Converts the values that a client has parsed (numbers, booleans, buffers or JSON) back to strings. */
export function asText({ rows, insertId, changed }: SqlResult): SqlResult<TextRow> {
  return { rows: rows.map(textRowOf), insertId, changed }
}

function textRowOf(row: Row): TextRow {
  const text: Record<string, string | null> = {}
  for (const name of Object.keys(row)) text[name] = textOf(row[name])
  return text
}

function textOf(value: unknown): string | null {
  if (typeof value === 'string') return value
  if (value === null || value === undefined) return null
  if (typeof value === 'number' || typeof value === 'bigint') return String(value)
  if (typeof value === 'boolean') return value ? 't' : 'f'
  if (value instanceof Uint8Array) return decoder.decode(value)
  return JSON.stringify(value)
}
