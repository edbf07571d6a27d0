/** The status codes of gRPC that the gateway uses. */
export const codes = {
  unknown: 2,
  invalidArgument: 3,
  deadlineExceeded: 4,
  notFound: 5,
  permissionDenied: 7,
  resourceExhausted: 8,
  failedPrecondition: 9,
  outOfRange: 11,
  unimplemented: 12,
  internal: 13,
  unavailable: 14,
} as const

export type CodeName = keyof typeof codes

/** Ends a call with a status of gRPC. The client gets the message. */
export class StatusError extends Error {
  override readonly name = 'StatusError'
  readonly code: CodeName

  constructor(code: CodeName, message: string) {
    super(message)
    this.code = code
  }
}

/** etcd's errors by our codes. Clients recognize an error by its exact text. */
const etcdErrors = {
  compacted: ['outOfRange', 'mvcc: required revision has been compacted'],
  'future-revision': ['outOfRange', 'mvcc: required revision is a future revision'],
  'ttl-too-large': ['outOfRange', 'too large lease TTL'],
  'lease-not-found': ['notFound', 'requested lease not found'],
  'lease-exists': ['failedPrecondition', 'lease already exists'],
  'empty-key': ['invalidArgument', 'key is not provided'],
  'key-not-found': ['invalidArgument', 'key not found'],
  'value-provided': ['invalidArgument', 'value is provided'],
  'lease-provided': ['invalidArgument', 'lease is provided'],
  'duplicate-key': ['invalidArgument', 'duplicate key given in txn request'],
  'too-many-operations': ['invalidArgument', 'too many operations in txn request'],
  'too-large': ['invalidArgument', 'request is too large'],
  'invalid-sort': ['invalidArgument', 'invalid sort option'],
  'no-auth': ['failedPrecondition', 'authentication is not enabled'],
  'no-space': ['resourceExhausted', 'mvcc: database space exceeded'],
  overloaded: ['resourceExhausted', 'too many requests'],
  timeout: ['unavailable', 'request timed out'],
  'not-leader': ['unavailable', 'no leader'],
  dropped: ['unavailable', 'leader changed'],
  closed: ['unavailable', 'server stopped'],
} as const

type EtcdErrorCode = keyof typeof etcdErrors

/** The error that etcd gives for one of our codes. */
export function etcdError(code: EtcdErrorCode): StatusError {
  const [status, text] = etcdErrors[code]
  return new StatusError(status, `etcdserver: ${text}`)
}

/** The error for a request that can never succeed. Clients do not retry after its code. */
export function invalid(text: string): StatusError {
  return new StatusError('invalidArgument', `lockstep: ${text}`)
}

/** The end of a call whose client has set a deadline. */
export function deadlineExceeded(): StatusError {
  return new StatusError('deadlineExceeded', 'context deadline exceeded')
}

/** Clients fail over to another member after this code. */
export function notAMember(): StatusError {
  return new StatusError('unavailable', 'lockstep: this node is not a member of its cluster')
}

/** The error for a failure of the store's client. A limit that etcd lacks keeps its own text. */
export function errorOf({
  code,
  text,
}: {
  readonly code: string
  readonly text: string
}): StatusError {
  if (Object.hasOwn(etcdErrors, code)) return etcdError(code as EtcdErrorCode)
  return code === 'refused' ? new StatusError('unavailable', `lockstep: ${text}`) : invalid(text)
}
