import type { SessionRequest } from '../messages.ts'
import type { Page, TreeResponse } from '../operation.ts'
import type { Stat } from '../znode.ts'

/** A sorted page of a znode's children. */
export interface ChildrenPage {
  readonly names: readonly string[]
  /** Whether more follow. The next page begins `after` the last name of this one. */
  readonly hasMore: boolean
  /** The parent's stat. `numChildren` counts all its children. */
  readonly stat: Stat
}

/** The request for a server of an earlier release, which knows no pages and sends the whole list. */
export function withoutPage(request: SessionRequest): SessionRequest {
  if (request.type !== 'read' || request.query.page === undefined) return request
  const { type, path } = request.query
  return { ...request, query: { type, path } }
}

/** Extracts the page from a response, slicing a full list if necessary. */
export function pageIn(
  { names, hasMore, stat }: Extract<TreeResponse, { readonly type: 'children' }>,
  { after, limit }: Page,
): ChildrenPage {
  if (hasMore !== undefined) return { names, hasMore, stat }
  const later = names.filter((name) => name > after)
  return { names: later.slice(0, limit), hasMore: later.length > limit, stat }
}
