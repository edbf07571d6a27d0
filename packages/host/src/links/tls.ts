import type { SecureContextOptions, TLSSocket, TlsOptions as ServerOptions } from 'node:tls'
import { messageOf, type OptionRule } from '@lockstep/process/async'
import { HostError } from '../host-error.ts'

/** Certificates in PEM. A server needs `cert` and `key`; a client needs them if its server has a `ca`. */
export interface TlsOptions {
  /** The own certificate, followed by those of intermediate authorities. It must name the host that others dial. */
  readonly cert?: string | Uint8Array | undefined
  /** The private key of `cert`. */
  readonly key?: string | Uint8Array | undefined
  /** The authorities that sign the certificates of the other side. Default: the public ones. */
  readonly ca?: string | Uint8Array | undefined
  /** Whether a server admits only those whose certificate `ca` has signed. Default: `true` if `ca` is given. */
  readonly clientCertAuth?: boolean | undefined
}

const pems = new Set(['cert', 'key', 'ca'])

/**
 * The rule for `TlsOptions`. It refuses every unknown name, because a lost `ca` would admit everybody.
 *
 * @internal
 */
export const tlsRule: OptionRule = (tls) => {
  const isValid = ([name, value]: readonly [string, unknown]): boolean =>
    pems.has(name)
      ? value === undefined || typeof value === 'string' || value instanceof Uint8Array
      : name === 'clientCertAuth' && typeof (value ?? false) === 'boolean'
  if (tls === undefined) return undefined
  if (typeof tls === 'object' && tls !== null && Object.entries(tls).every(isValid))
    return undefined
  return 'an object with cert, key and ca in PEM, and the flag clientCertAuth'
}

function badTls(text: string, cause?: unknown): HostError {
  return new HostError('bad-tls', text, { cause })
}

/** The certificates as Node takes them. Throws a `HostError` with code `bad-tls` if they cannot work. */
export function credentialsOf(tls: TlsOptions): SecureContextOptions {
  const credentials: { cert?: string; key?: string; ca?: string } = {}
  for (const name of ['cert', 'key', 'ca'] as const) {
    const given = tls[name]
    if (given === undefined) continue
    const pem = Buffer.from(given).toString()
    // Node would take such a `ca` without a word, and trust nobody.
    if (!pem.includes('-----BEGIN '))
      throw badTls(`the ${name} for TLS is not PEM. Give the content of its file.`)
    credentials[name] = pem
  }
  if ((tls.cert === undefined) !== (tls.key === undefined))
    throw badTls('the cert and the key for TLS need each other')
  try {
    process.getBuiltinModule('node:tls').createSecureContext(credentials)
  } catch (error) {
    throw badTls(`the cert and the key for TLS cannot be used: ${messageOf(error)}`, error)
  }
  return credentials
}

/** Whether a server with these options admits only clients with a certificate. */
export function asksForCertificates(tls: TlsOptions | undefined): boolean {
  return tls?.clientCertAuth ?? tls?.ca !== undefined
}

/**
 * The options of a TLS server. It completes every handshake, so that it can say why it refuses a client.
 * Ask `isAdmitted` before serving a connection.
 *
 * @throws `HostError` with code `bad-tls`.
 * @internal
 */
export function listeningOptions(tls: TlsOptions): ServerOptions {
  if (tls.cert === undefined) throw badTls('a server needs a cert and a key for TLS')
  const requestCert = asksForCertificates(tls)
  if (requestCert && tls.ca === undefined)
    throw badTls('clientCertAuth needs the ca that signs the certificates of clients')
  return { ...credentialsOf(tls), requestCert, rejectUnauthorized: false }
}

/**
 * Whether the other side has shown a valid certificate, if it needs one.
 *
 * @internal
 */
export function isAdmitted(socket: TLSSocket, tls: TlsOptions): boolean {
  if (!asksForCertificates(tls)) return true
  // Node calls a resumed session authorized even if it never had a certificate.
  return socket.authorized && socket.getPeerX509Certificate() !== undefined
}

/** The URL to dial. With TLS, no address leads to a connection without it. */
export function dialledUrl(url: string | URL, credentials: SecureContextOptions | undefined): URL {
  const dialled = new URL(url)
  if (credentials === undefined || dialled.protocol === 'wss:') return dialled
  const port = dialled.port || '80'
  return new URL(`wss://${dialled.hostname}:${port}${dialled.pathname}${dialled.search}`)
}

/** The HTTP status with which a node turns a certificate away. */
export const uncertifiedStatus = 401

/** What a dialler says after `uncertifiedStatus`. */
export const uncertified =
  'it admits only certificates that its ca has signed: give such a cert, and its key'

/** What is wrong, if an attempt to connect failed in the TLS handshake. */
export function tlsFailureOf({ code = '', message }: NodeJS.ErrnoException): string | undefined {
  if (message.includes('wrong version number'))
    return 'it does not speak TLS: give TLS to all nodes and clients, or to none'
  if (!/CERT|SIGNATURE|^INVALID_(CA|PURPOSE)$/.test(code)) return undefined
  return `its certificate is not trusted (${message}): see that the ca has signed it for this address`
}
