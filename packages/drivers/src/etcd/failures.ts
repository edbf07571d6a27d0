/** Classifies the failures of requests to one etcd member. */
import { messageOf } from '@lockstep/process/async'
import { DriverError } from '../driver-error.ts'

/** A member did not serve a request. Another one may. */
export class MemberFailure extends Error {
  /** Whether the request certainly did not reach the member. */
  readonly isUnsent: boolean
  /** Whether this member will keep failing until the configuration changes. */
  readonly isPermanent: boolean

  constructor(
    text: string,
    {
      isUnsent = false,
      isPermanent = false,
    }: Partial<Pick<MemberFailure, 'isUnsent' | 'isPermanent'>>,
    cause?: unknown,
  ) {
    super(text, { cause })
    this.isUnsent = isUnsent
    this.isPermanent = isPermanent
  }
}

const unsentCodes = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT)$/
const tlsErrorCodes = /CERT_|_CERT|UNABLE_TO_VERIFY|ERR_SSL_|^EPROTO$/

/** The failure for an error of `fetch`, whose own message says only 'fetch failed'. */
export function unreachableMember(url: string, error: unknown): MemberFailure {
  const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error
  const code = String((cause as { readonly code?: string } | undefined)?.code)
  const isPermanent = tlsErrorCodes.test(code)
  const remedy = isPermanent
    ? ': check the trusted CA, the client certificate, and that etcd uses TLS'
    : ''
  const text = `etcd at ${url} cannot be reached: ${messageOf(cause).trim()}${remedy}`
  return new MemberFailure(
    text,
    { isUnsent: isPermanent || unsentCodes.test(code), isPermanent },
    error,
  )
}

const remedies: readonly (readonly [RegExp, string])[] = [
  [/authentication failed|user name is empty/, 'check the user and the password'],
  [/permission denied/, 'check the user, and grant it readwrite on the prefix of the keys'],
  [/CommonName/, "with authentication, etcd's gateway takes only client certificates without a CN"],
]

/** A proxy can respond with a whole page, so bodies are truncated. */
const shownLengthMax = 300

/** The error for an unsuccessful response. */
export function errorOfReply(url: string, path: string, status: number, body: string): Error {
  const text = `etcd answered ${path} with ${body.trim().slice(0, shownLengthMax)}`
  const remedy = remedies.find(([pattern]) => pattern.test(body))?.[1]
  if (remedy !== undefined) return new DriverError('refused', `${text}: ${remedy}`)
  if (status < 400 || status >= 500) return new MemberFailure(text, {})
  // The cluster itself rejected the request, for example for an expired lease.
  if (body.includes('etcdserver:')) return new Error(text)
  if (status === 408 || status === 429) return new MemberFailure(text, {})
  return new MemberFailure(`${text}: check that ${url} is a client address of etcd`, {
    isUnsent: true,
    isPermanent: true,
  })
}

/** Whether etcd has refused a request only because it needs a new token. */
export function needsToken(error: unknown): boolean {
  return /invalid auth token|revision .* is old|user name is empty/.test(messageOf(error))
}
