/**
 * Content negotiation (RFC 9110, section 12.5.1): choose the representation that a client prefers.
 *
 * This is a strategy chosen by the client. For each offer, the most specific matching range of
 * `Accept` gives the quality. The offer with the highest quality wins.
 */

interface MediaRange {
  readonly type: string
  readonly subtype: string
  readonly parameters: ReadonlyMap<string, string>
  readonly quality: number
}

const TOKEN = /^[!#$%&'*+.^_`|~\w-]+$/
const VALUE = /^(?:[!#$%&'*+.^_`|~\w-]+|"(?:\\.|[^"\\])*")$/
const QUALITY = /^(?:0(?:\.\d{0,3})?|1(?:\.0{0,3})?)$/

const QUOTED = /"(?:\\[\s\S]|[^"\\])*"/y

/** Splits a string at a separator, but not within quotes. A quote that never closes is a plain character. */
function splitOutsideQuotes(text: string, separator: ',' | ';'): readonly string[] {
  const parts: string[] = []
  let start = 0
  // After a quote that does not close, no later one does. Trying each would take quadratic time.
  let mayClose = true
  for (let at = 0; at < text.length; at++) {
    if (text[at] === separator) {
      parts.push(text.slice(start, at))
      start = at + 1
    } else if (mayClose && text[at] === '"') {
      QUOTED.lastIndex = at
      mayClose = QUOTED.test(text)
      if (mayClose) at = QUOTED.lastIndex - 1
    }
  }
  return [...parts, text.slice(start)]
}

/** Removes the quotes of a parameter and the backslashes within them. */
function unquoted(value: string): string {
  return value.replace(/^"(.*)"$/, '$1').replaceAll(/\\(.)/g, '$1')
}

/** Parses one media range. Returns `undefined` if the range is malformed, so that it is ignored. */
function rangeOf(text: string): MediaRange | undefined {
  const [media = '', ...rest] = splitOutsideQuotes(text, ';').map((part) => part.trim())
  const [type = '', subtype = '', extra] = media.toLowerCase().split('/')
  if (!TOKEN.test(type) || !TOKEN.test(subtype) || extra !== undefined) return undefined
  if (type === '*' && subtype !== '*') return undefined
  const parameters = new Map<string, string>()
  for (const part of rest) {
    const [, name = '', value = ''] = /^([^=]*)=(.*)$/.exec(part) ?? []
    if (!TOKEN.test(name) || !VALUE.test(value)) return undefined
    parameters.set(name.toLowerCase(), unquoted(value))
  }
  const quality = parameters.get('q') ?? '1'
  if (!QUALITY.test(quality)) return undefined
  parameters.delete('q')
  return { type, subtype, parameters, quality: Number(quality) }
}

/** How specifically a range matches an offer: higher is more specific, `undefined` is no match. */
function specificity(range: MediaRange, offer: MediaRange): number | undefined {
  if (range.type === '*') return range.parameters.size === 0 ? 0 : undefined
  if (range.type !== offer.type) return undefined
  if (range.subtype !== '*' && range.subtype !== offer.subtype) return undefined
  for (const [name, value] of range.parameters) {
    if (offer.parameters.get(name)?.toLowerCase() !== value.toLowerCase()) return undefined
  }
  return range.subtype === '*' ? 1 : 2 + range.parameters.size
}

/**
 * Returns the offer that `accept` prefers, or `undefined` if it accepts no offer (status 406).
 *
 * Among equals the first offer wins. Without `accept`, or if no part of it is readable, the client
 * accepts everything. Quotes around a value make no difference, and a quoted value may contain
 * commas and semicolons.
 *
 * @example
 * ```ts
 * import { negotiate } from '@lockstep/patterns/behavioral/content-negotiation'
 *
 * const offers = ['application/json', 'text/html']
 * if (negotiate('text/*, application/json;q=0.5', offers) !== 'text/html')
 *   throw new Error('text has the higher quality')
 * if (negotiate('image/png', offers) !== undefined) throw new Error('no offer is an image')
 * ```
 */
export function negotiate(
  accept: string | undefined,
  offers: readonly string[],
): string | undefined {
  if (accept === undefined) return offers[0]
  const ranges = splitOutsideQuotes(accept, ',').flatMap((text) => rangeOf(text) ?? [])
  if (ranges.length === 0) return offers[0]
  let best: string | undefined
  let bestQuality = 0
  for (const text of offers) {
    const quality = qualityOf(text, ranges)
    if (quality <= bestQuality) continue
    best = text
    bestQuality = quality
  }
  return best
}

function qualityOf(text: string, ranges: readonly MediaRange[]): number {
  const offer = rangeOf(text)
  if (offer === undefined) return 0
  let bestScore = -1
  let quality = 0
  for (const range of ranges) {
    const score = specificity(range, offer)
    if (score === undefined || score <= bestScore) continue
    bestScore = score
    quality = range.quality
  }
  return quality
}
