import type { WebAnswer } from './web-answer.ts'

/** Headers as an application writes them: names in any case, and a list for a header that is repeated. */
export type GivenHeaders = Readonly<Record<string, string | readonly string[]>>

/** The headers and the cookies of a response. */
export type Head = Pick<WebAnswer, 'headers' | 'cookies'>

/**
 * Merges headers under lowercase names. A later header replaces an earlier one of the same name, but every
 * cookie stays, and so does every name in `vary`.
 */
export function mergeHeads(
  ...heads: readonly { readonly headers: GivenHeaders; readonly cookies?: readonly string[] }[]
): Head {
  const headers: Record<string, string> = {}
  const cookies: string[] = []
  for (const head of heads) {
    if (head.cookies !== undefined) cookies.push(...head.cookies)
    for (const given of Object.keys(head.headers)) {
      const value = head.headers[given] as GivenHeaders[string]
      const name = given.toLowerCase()
      if (name === 'set-cookie') cookies.push(...[value].flat())
      else if (name === 'vary') headers[name] = joinedVary(headers[name], value)
      else headers[name] = Array.isArray(value) ? value.join(', ') : (value as string)
    }
  }
  const last = cookies.pop()
  if (last !== undefined) headers['set-cookie'] = last
  return cookies.length === 0 ? { headers } : { headers, cookies }
}

function joinedVary(before: string | undefined, more: GivenHeaders[string]): string {
  if (before === undefined && typeof more === 'string') return more
  const names = [before ?? [], more].flat().flatMap((list) => list.match(/[^\s,]+/g) ?? [])
  return [...new Map(names.map((name) => [name.toLowerCase(), name])).values()].join(', ')
}

export function withHead(response: WebAnswer, { headers, cookies }: Head): WebAnswer {
  return cookies === undefined ? { ...response, headers } : { ...response, headers, cookies }
}
