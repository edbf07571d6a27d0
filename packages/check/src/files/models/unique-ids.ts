import { ednOf, shortened } from '../../columns/value.ts'
import { counted } from '../../verdict.ts'
import { type Judgement, nothingJudged } from '../judgement.ts'
import { badAnswer, badRequest, refuseArgument, type Request } from '../requests.ts'
import { twinGuard } from '../twins.ts'

const by = 'unique-ids'

/** A generator of ids with `generate`. No two answers may be equal. */
export function judgeUniqueIds(requests: readonly Request[]): Judgement {
  const givers = new Map<string, Request>()
  let first: readonly [id: string, one: Request, other: Request] | undefined
  let count = 0
  const meet = twinGuard()
  for (const request of requests) {
    if (request.f !== 'generate') throw badRequest(request, 'generate')
    if (request.ending !== 'ok') continue
    if (request.answer === null) throw badAnswer(request, 'an id')
    refuseArgument(request)
    meet(request.answer, request.endIndex)
    const id = ednOf(request.answer)
    const giver = givers.get(id)
    count++
    if (giver === undefined) givers.set(id, request)
    else first ??= [id, giver, request]
  }
  if (count === 0) return nothingJudged
  if (first === undefined)
    return { verdict: { is: 'holds', text: `Unique: ${counted(count, 'id')}` } }
  const [id, one, other] = first
  const text = `Not unique: ${counted(count - givers.size, 'duplicate')} among ${counted(count, 'id')}, the first is ${shortened(id)}, given to ${one.client} and ${other.client}`
  return { verdict: { is: 'violated', by, text, operations: [one.id, other.id] } }
}
