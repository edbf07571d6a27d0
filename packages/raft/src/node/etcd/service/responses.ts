/** Converts the store's results to etcd responses. */
import { unreachable } from '@lockstep/process'
import type { KeyValue } from '../../../store/key-value.ts'
import type { TxnStepResult } from '../../../store/operation.ts'
import type { WatchEvent } from '../../../store/watch-event.ts'
import { etcdBytesOfText } from '../wire/text.ts'

export function kvResponseOf(kv: KeyValue): object {
  return {
    key: etcdBytesOfText(kv.key),
    create_revision: kv.createRevision,
    mod_revision: kv.modRevision,
    version: kv.version,
    value: etcdBytesOfText(kv.value),
    lease: kv.lease,
  }
}

/** The response to a range, a put, a removal or a transaction. */
export function responseOf(result: TxnStepResult, header: object): object {
  switch (result.type) {
    case 'range':
      return { header, kvs: result.kvs.map(kvResponseOf), more: result.more, count: result.count }
    case 'put':
      return { header, prev_kv: result.prevKv && kvResponseOf(result.prevKv) }
    case 'delete-range':
      return { header, deleted: result.deleted, prev_kvs: result.prevKvs?.map(kvResponseOf) }
    case 'txn':
      return { header, succeeded: result.succeeded, responses: result.results.map(stepResponseOf) }
    default:
      return unreachable(result)
  }
}

const fields = {
  range: 'response_range',
  put: 'response_put',
  'delete-range': 'response_delete_range',
  txn: 'response_txn',
} as const

/** Within a transaction, etcd's headers have only the revision, and that of a nested one has nothing. */
function stepResponseOf(result: TxnStepResult): object {
  const header = result.type === 'txn' ? {} : { revision: result.revision }
  return { [fields[result.type]]: responseOf(result, header) }
}

export function eventResponseOf(event: WatchEvent): object {
  const before = event.prevKv && kvResponseOf(event.prevKv)
  if (event.type === 'put') return { kv: kvResponseOf(event.kv), prev_kv: before }
  const kv = { key: etcdBytesOfText(event.key), mod_revision: event.modRevision }
  return { type: 1, kv, prev_kv: before }
}
