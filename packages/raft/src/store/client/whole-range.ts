import type { KeyValue } from '../key-value.ts'
import type { RangeOp, RangeResult } from '../operation.ts'
import { sortAndLimit } from '../read-range.ts'
import type { StoreOutcome } from './outcome.ts'

/** Fetches a range, or its first page. */
export type FetchRange = (op: RangeOp) => Promise<StoreOutcome<RangeResult>>

/** How often a range is attempted if its revision is compacted during the read. */
const attemptsMax = 3

/** Reads all pages of a range at one revision, and joins them. */
export async function wholeRange(
  op: RangeOp,
  fetchPage: FetchRange,
): Promise<StoreOutcome<RangeResult>> {
  for (let attempt = 1; ; attempt++) {
    const first = await fetchPage(op)
    if (first.type !== 'ok' || first.value.next === undefined) return first
    const whole = await fetchRemainingPages(op, first.value, fetchPage)
    const wasCompacted = whole.type === 'failed' && whole.code === 'compacted' && !isPast(op)
    if (!wasCompacted || attempt === attemptsMax) return whole
  }
}

async function fetchRemainingPages(
  op: RangeOp,
  first: RangeResult,
  fetchPage: FetchRange,
): Promise<StoreOutcome<RangeResult>> {
  const { revision, count } = first
  const { sort, limit = 0, keysOnly: _, ...unsorted } = op
  const plain = sort === undefined ? op : unsorted
  const kvs: KeyValue[] = [...first.kvs]
  let page = first
  while (page.next !== undefined) {
    const isLimited = sort === undefined && limit > 0
    const response = await fetchPage({
      ...plain,
      key: page.next,
      revision: isPast(op) ? op.revision : revision,
      // One extra key shows whether there are more.
      ...(isLimited ? { limit: limit - kvs.length + 1 } : {}),
    })
    if (response.type !== 'ok') return response
    page = response.value
    for (const kv of page.kvs) kvs.push(kv)
    if (isLimited && kvs.length > limit) break
  }
  return {
    type: 'ok',
    value: { type: 'range', revision, count, ...sortAndLimit(kvs, op, page.more) },
  }
}

function isPast(op: RangeOp): op is RangeOp & { readonly revision: number } {
  return op.revision !== undefined && op.revision !== 0
}
