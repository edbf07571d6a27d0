import { actorName } from '../actor-name.ts'
import { causeOf, statusOf } from '../oracle/failures.ts'
import { textOf } from '../oracle/outcome.ts'
import type { RaceFinding, RaceResult } from '../result.ts'
import { statementsIn } from '../run/step-log.ts'
import type { Words } from './words/words.ts'

/** What a finding left, and how the file could say that this is harmless. */
export function afterwards(
  result: RaceResult,
  finding: RaceFinding,
  words: Words,
): (string | false)[] {
  const { type, differences } = finding
  const isCompared = type === 'not-serial' && result.verdict === 'violated'
  const read = statementsIn(finding.steps).flatMap(({ statement }) =>
    statement.kind === 'read' ? statement.reads : [],
  )
  const hasMore = differences.some(
    ({ type: part, name, found, serial }) =>
      !read.includes(name) &&
      (part === 'count' || part === 'key') &&
      Number(found) > Number(serial[0]),
  )
  return [
    type === 'not-serial' &&
      differences.every(({ order }) => order !== undefined) &&
      words.noSingleOrder,
    ...differences.map((one) =>
      words.differences[one.type](
        one.actor === undefined ? one : { ...one, name: `${one.name} (${actorName(one.actor)})` },
      ),
    ),
    type === 'invariant' && words.invariantFails(spaced(result.invariant ?? '')),
    ...failureLines(result, finding, words),
    isCompared &&
      !result.hasRefusal &&
      differences.some((one) => one.type === 'response') &&
      words.mayBeRefusal,
    isCompared && hasMore && words.mayBeLog,
  ]
}

function failureLines(
  { requests }: RaceResult,
  { type, failed, steps }: RaceFinding,
  { failed: words }: Words,
): (string | false)[] {
  if (failed === undefined) return []
  const { actor, step: index = -1 } = failed
  const step = steps[index]
  const cause = step?.type === 'statement' ? step : undefined
  const [response] = steps
    .slice(index + 1)
    .flatMap((one) => (one.type === 'response' && one.actor === actor ? [one.response] : []))
  const status = response ? statusOf(response) : 0
  const tolerance = (cause && causeOf(cause)) ?? (status >= 500 ? status : undefined)
  return [
    cause?.reply.type === 'error' && words.error(index + 1, cause.reply.text),
    response !== undefined && words.response(requests[actor] ?? '', textOf(response)),
    type === 'failed-request' && tolerance !== undefined && words.advice(JSON.stringify(tolerance)),
  ]
}

/** The line breaks of an invariant are only layout, so they need no escapes. */
export function spaced(text: string): string {
  return text.trim().replaceAll(/\s+/g, ' ')
}
