import type { SecureContextOptions, Server, TLSSocket, TlsOptions as ServerOptions } from 'node:tls'
import { messageOf, type OptionRule } from '@lockstep/process/async'
import { warn } from '@lockstep/process/internal'
import { HostError } from '../host-error.ts'

/** Certificates in PEM. A server needs `cert` and `key`; a client needs them if its server has a `ca`. */
export interface TlsOptions {
  /** This side's certificate, followed by those of intermediate CAs. It must name the host that others dial. */
  readonly cert?: string | Uint8Array | undefined
  /** The private key of `cert`. */
  readonly key?: string | Uint8Array | undefined
  /** The CAs that sign the other side's certificates. Default: the public ones. */
  readonly ca?: string | Uint8Array | undefined
  /** Whether a server requires a client certificate signed by `ca`. Default: `true` if `ca` is given. */
  readonly clientCertAuth?: boolean | undefined
  /**
   * Returns the current certificates, such as by reading their files. It is called for each new connection.
   * If it throws, or they are invalid, the last good ones stay in use and the process warns.
   */
  readonly renew?: (() => Pems) | undefined
}

type Pems = Pick<TlsOptions, 'cert' | 'key' | 'ca'>

/** Returns Node's TLS options for a new connection; the same object until a renewal. */
export type Credentials = () => SecureContextOptions

const pems = ['cert', 'key', 'ca'] as const

/**
 * Validates `TlsOptions`. Unknown names are rejected, because a misspelt `ca` would admit any client.
 *
 * @internal
 */
export const tlsRule: OptionRule = (tls) => {
  const isValid = ([name, value]: readonly [string, unknown]): boolean => {
    if (name === 'clientCertAuth') return typeof (value ?? false) === 'boolean'
    if (name === 'renew') return value === undefined || typeof value === 'function'
    const isPem = value === undefined || typeof value === 'string' || value instanceof Uint8Array
    return isPem && pems.some((one) => one === name)
  }
  if (tls === undefined) return undefined
  if (typeof tls === 'object' && tls !== null && Object.entries(tls).every(isValid))
    return undefined
  return 'an object with cert, key and ca in PEM, the flag clientCertAuth, and the function renew'
}

function badTls(text: string, cause?: unknown): HostError {
  return new HostError('bad-tls', text, { cause })
}

function pemStringsOf(tls: Pems): SecureContextOptions {
  const texts: { cert?: string; key?: string; ca?: string } = {}
  for (const name of pems) {
    const given = tls[name]
    if (given !== undefined) texts[name] = Buffer.from(given).toString()
  }
  return texts
}

function validateCredentials(credentials: SecureContextOptions): SecureContextOptions {
  for (const [name, pem] of Object.entries(credentials)) {
    // Node would silently accept such a `ca`, and trust no certificate.
    if (!String(pem).includes('-----BEGIN '))
      throw badTls(`the ${name} for TLS is not PEM. Give the content of its file.`)
  }
  if ((credentials.cert === undefined) !== (credentials.key === undefined))
    throw badTls('the cert and the key for TLS need each other')
  try {
    process.getBuiltinModule('node:tls').createSecureContext(credentials)
  } catch (error) {
    throw badTls(`the cert and the key for TLS cannot be used: ${messageOf(error)}`, error)
  }
  return credentials
}

/** Throws a `HostError` with code `bad-tls` if the certificates are invalid. */
export function credentialsOf(tls: TlsOptions): Credentials {
  let current = validateCredentials(pemStringsOf(tls))
  let failure = ''
  return () => {
    try {
      // Fields that a renewal omits are kept. Without its `ca`, a server would trust the public CAs.
      const renewed = { ...current, ...pemStringsOf(tls.renew?.() ?? {}) }
      if (pems.some((name) => renewed[name] !== current[name]))
        current = validateCredentials(renewed)
      failure = ''
    } catch (error) {
      if (failure !== messageOf(error))
        warn(
          `the earlier certificates stay in use, because their renewal failed: ${messageOf(error)}`,
        )
      failure = messageOf(error)
    }
    return current
  }
}

/** Makes a server use renewed certificates for new connections. */
export function followRenewals<Secure extends Server>(server: Secure, tls: TlsOptions): Secure {
  const credentials = credentialsOf(tls)
  let used: SecureContextOptions | undefined
  return server.prependListener('connection', () => {
    const current = credentials()
    if (current !== used) server.setSecureContext(current)
    used = current
  })
}

/** Whether a server with these options admits only clients with a certificate. */
export function requiresClientCert(tls: TlsOptions | undefined): boolean {
  return tls?.clientCertAuth ?? tls?.ca !== undefined
}

/**
 * The options of a TLS server. It completes every handshake, so that it can say why it refuses a client.
 * Check `isAdmitted` before serving a connection.
 *
 * @throws `HostError` with code `bad-tls`.
 * @internal
 */
export function listeningOptions(tls: TlsOptions): ServerOptions {
  if (tls.cert === undefined) throw badTls('a server needs a cert and a key for TLS')
  const requestCert = requiresClientCert(tls)
  if (requestCert && tls.ca === undefined)
    throw badTls('clientCertAuth needs the ca that signs the certificates of clients')
  return { ...validateCredentials(pemStringsOf(tls)), requestCert, rejectUnauthorized: false }
}

/**
 * Whether the other side has presented a valid certificate, if it needs one.
 *
 * @internal
 */
export function isAdmitted(socket: TLSSocket, tls: TlsOptions): boolean {
  if (!requiresClientCert(tls)) return true
  // Node calls a resumed session authorized even if it never had a certificate.
  return socket.authorized && socket.getPeerX509Certificate() !== undefined
}

/** The URL to dial. With TLS, `ws:` is upgraded to `wss:`, so no address leads to plaintext. */
export function dialledUrl(url: string | URL, credentials: Credentials | undefined): URL {
  const dialled = new URL(url)
  if (credentials === undefined || dialled.protocol === 'wss:') return dialled
  const port = dialled.port || '80'
  return new URL(`wss://${dialled.hostname}:${port}${dialled.pathname}${dialled.search}`)
}

/** The HTTP status for a rejected client certificate. */
export const certificateRequiredStatus = 401

/** The dialler's error message for `certificateRequiredStatus`. */
export const certificateRequired =
  'it admits only certificates that its ca has signed: give such a cert, and its key'

/** Explains a TLS handshake failure; `undefined` for other errors. */
export function tlsFailureOf({ code = '', message }: NodeJS.ErrnoException): string | undefined {
  if (message.includes('wrong version number'))
    return 'it does not speak TLS: give TLS to all nodes and clients, or to none'
  if (!/CERT|SIGNATURE|^INVALID_(CA|PURPOSE)$/.test(code)) return undefined
  return `its certificate is not trusted (${message}): see that the ca has signed it for this address`
}
