/** The requests as the codec decodes them. A field that was not sent has its default, and an enum is a number. */

/** A 64-bit integer. */
export interface Int64 {
  /** The nearest number. */
  toNumber(): number
  /** The exact digits. */
  toString(): string
}

export interface KeyRangeRequest {
  readonly key: Uint8Array
  readonly range_end: Uint8Array
}

export interface RangeRequest extends KeyRangeRequest {
  readonly limit: Int64
  readonly revision: Int64
  readonly sort_order: number
  readonly sort_target: number
  readonly serializable: boolean
  readonly keys_only: boolean
  readonly count_only: boolean
  readonly min_mod_revision: Int64
  readonly max_mod_revision: Int64
  readonly min_create_revision: Int64
  readonly max_create_revision: Int64
}

export interface PutRequest {
  readonly key: Uint8Array
  readonly value: Uint8Array
  readonly lease: Int64
  readonly prev_kv: boolean
  readonly ignore_value: boolean
  readonly ignore_lease: boolean
}

export interface DeleteRangeRequest extends KeyRangeRequest {
  readonly prev_kv: boolean
}

export interface CompareRequest extends KeyRangeRequest {
  readonly result: number
  readonly target: number
  readonly version: Int64 | null
  readonly create_revision: Int64 | null
  readonly mod_revision: Int64 | null
  readonly value: Uint8Array | null
  readonly lease: Int64 | null
}

export interface RequestOp {
  readonly request_range: RangeRequest | null
  readonly request_put: PutRequest | null
  readonly request_delete_range: DeleteRangeRequest | null
  readonly request_txn: TxnRequest | null
}

export interface TxnRequest {
  readonly compare: readonly CompareRequest[]
  readonly success: readonly RequestOp[]
  readonly failure: readonly RequestOp[]
}

export interface WatchCreateRequest extends KeyRangeRequest {
  readonly start_revision: Int64
  readonly progress_notify: boolean
  readonly filters: readonly number[]
  readonly prev_kv: boolean
  readonly watch_id: Int64
  readonly fragment: boolean
}

export interface WatchRequest {
  readonly create_request: WatchCreateRequest | null
  readonly cancel_request: { readonly watch_id: Int64 } | null
  readonly progress_request: object | null
}

export interface LeaseRequest {
  readonly ID: Int64
}

export interface AlarmRequest {
  readonly action: number
  readonly memberID: Int64
  readonly alarm: number
}

/** Names a lock or an election. */
export interface NamedRequest {
  readonly name: Uint8Array
}

export interface LockRequest extends NamedRequest {
  readonly lease: Int64
}

export interface CampaignRequest extends LockRequest {
  readonly value: Uint8Array
}

export interface ResignRequest {
  readonly leader: (LockRequest & { readonly key: Uint8Array; readonly rev: Int64 }) | null
}

export interface ProclaimRequest extends ResignRequest {
  readonly value: Uint8Array
}
