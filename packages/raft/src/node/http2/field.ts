/** A header field, in which each character stands for one byte. */
export interface Field {
  readonly name: string
  readonly value: string
  /** Whether a request may have it. Most fields come from HPACK's tables, so this is decided only once. */
  readonly isAllowed: boolean
}

const namePattern = /^:?[!#$%&'*+.^_`|~0-9a-z-]+$/
const forbiddenInValue = /[\0\r\n]/
const connectionSpecific = new Set([
  'connection',
  'keep-alive',
  'proxy-connection',
  'transfer-encoding',
  'upgrade',
])

/** Makes a field, and checks it by RFC 9113, §8.2. */
export function fieldOf(name: string, value: string): Field {
  const isWellFormed = namePattern.test(name) && !forbiddenInValue.test(value)
  const isForHttp1 = connectionSpecific.has(name) || (name === 'te' && value !== 'trailers')
  return { name, value, isAllowed: isWellFormed && !isForHttp1 }
}

/** The headers or trailers of a response. */
export interface HeaderList {
  readonly fields: readonly Field[]
  /** Whether this very object is sent often, so that it deserves a place in the client's table. */
  readonly isFrequent: boolean
}

export function headerListOf(
  fields: Readonly<Record<string, string>>,
  { isFrequent = false }: { readonly isFrequent?: boolean } = {},
): HeaderList {
  return { fields: Object.entries(fields).map(([name, value]) => fieldOf(name, value)), isFrequent }
}
