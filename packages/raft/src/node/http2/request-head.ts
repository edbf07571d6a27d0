import type { Field } from './field.ts'

/** The method, path and headers of a request. */
export interface RequestHead {
  readonly method: string
  /** With its query. */
  readonly path: string
  readonly fields: readonly Field[]
  /** What `content-length` promises. */
  readonly bodyBytes: number | undefined
}

/** The first value of a header, whose name is in lower case. */
export function headerIn(
  { fields }: Pick<RequestHead, 'fields'>,
  name: string,
): string | undefined {
  for (const field of fields) if (field.name === name) return field.value
  return undefined
}

/**
 * Returns `undefined` for a malformed request (RFC 9113, §8.3.1), and for CONNECT.
 *
 * Any `:authority` is accepted, as in Go's server, because clients put all sorts of strings there, even whole URLs.
 */
export function parseRequestHead(fields: readonly Field[]): RequestHead | undefined {
  let method: string | undefined
  let path: string | undefined
  let scheme: string | undefined
  let authority: string | undefined
  let length: string | undefined
  let hasRegularField = false
  for (const field of fields) {
    const { name, value } = field
    if (!field.isAllowed) return undefined
    if (!isPseudo(field)) {
      hasRegularField = true
      if (name !== 'content-length') continue
      if (length !== undefined || !/^\d{1,15}$/.test(value)) return undefined
      length = value
    } else if (hasRegularField) return undefined
    else if (name === ':method' && method === undefined) method = value
    else if (name === ':path' && path === undefined) path = value
    else if (name === ':scheme' && scheme === undefined) scheme = value
    else if (name === ':authority' && authority === undefined) authority = value
    else return undefined
  }
  if (!method || !path || !scheme) return undefined
  return { method, path, fields, bodyBytes: length === undefined ? undefined : Number(length) }
}

/** §8.1: trailers have no pseudo-header fields. */
export function areTrailers(fields: readonly Field[]): boolean {
  return fields.every((field) => field.isAllowed && !isPseudo(field))
}

function isPseudo({ name }: Field): boolean {
  return name[0] === ':'
}
