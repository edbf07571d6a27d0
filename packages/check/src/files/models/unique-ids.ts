import { ednOf, shortened } from '../../columns/value.ts'
import { countText } from '../../verdict.ts'
import { type Judgement, nothingChecked } from '../judgement.ts'
import { badResponse, badRequest, refuseArgument, type Request } from '../requests.ts'
import { mixedTypeGuard } from '../mixed-types.ts'

/** The checker's name. */
const by = 'unique-ids'

/** A generator of ids with `generate`. No two responses may be equal. */
export function checkUniqueIds(requests: readonly Request[]): Judgement {
  const requestsById = new Map<string, Request>()
  let first: readonly [id: string, one: Request, other: Request] | undefined
  let count = 0
  const checkType = mixedTypeGuard()
  for (const request of requests) {
    if (request.f !== 'generate') throw badRequest(request, 'generate')
    if (request.status !== 'ok') continue
    if (request.response === null) throw badResponse(request, 'an id')
    refuseArgument(request)
    checkType(request.response, request.endIndex)
    const id = ednOf(request.response)
    const earlier = requestsById.get(id)
    count++
    if (earlier === undefined) requestsById.set(id, request)
    else first ??= [id, earlier, request]
  }
  if (count === 0) return nothingChecked
  if (first === undefined)
    return { verdict: { is: 'holds', text: `Unique: ${countText(count, 'id')}` } }
  const [id, one, other] = first
  const text = `Not unique: ${countText(count - requestsById.size, 'duplicate')} among ${countText(count, 'id')}, the first is ${shortened(id)}, given to ${one.client} and ${other.client}`
  return { verdict: { is: 'violated', by, text, operations: [one.id, other.id] } }
}
