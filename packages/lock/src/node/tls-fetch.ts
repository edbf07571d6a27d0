import { Agent, request } from 'node:https'
import { text } from 'node:stream/consumers'
import { createSecureContext, type SecureContext } from 'node:tls'
import type { GatewayFetch } from '@lockstep/drivers'
import { checkLockOptions, LockError } from '@lockstep/lock'
import { messageOf, option } from '@lockstep/process/async'

/** The TLS settings for etcd. Each is the content of a PEM file, not its path. */
export interface EtcdTls {
  /** The certificates to trust, in place of the default CAs. */
  readonly ca?: string | Buffer | undefined
  /** The client's certificate. It needs `key`. */
  readonly cert?: string | Buffer | undefined
  readonly key?: string | Buffer | undefined
}

/** An idle connection is closed after this time. It never keeps the process alive. */
const idleMs = 5_000

/** Sends requests by `node:https`, because Node's `fetch` takes no certificates without another package. */
export function tlsFetch(tls: EtcdTls): GatewayFetch {
  const agent = new Agent({ secureContext: contextOf(tls), keepAlive: true, timeout: idleMs })
  return (url, { body, ...options }) =>
    new Promise((resolve, reject) => {
      const sent = request(url, { ...options, agent }, (reply) => {
        const { statusCode: status = 0 } = reply
        resolve({ ok: status === 200, status, body: reply, text: () => text(reply) })
      })
      sent.on('error', reject).end(body)
    })
}

/** Node would take a path as a CA without certificates, and a certificate without its key. */
function contextOf(tls: EtcdTls): SecureContext {
  // No value has a rule, because a validation error could show a private key.
  checkLockOptions(tls, { ca: option.any, cert: option.any, key: option.any })
  const wrong = (['ca', 'cert', 'key'] as const).find(
    (name) => tls[name]?.toString().includes('-----BEGIN') === false,
  )
  try {
    if (wrong !== undefined) throw new Error(`${wrong} must be the content of a PEM file`)
    if ((tls.cert === undefined) !== (tls.key === undefined))
      throw new Error('give both cert and key')
    return createSecureContext({ ca: tls.ca, cert: tls.cert, key: tls.key })
  } catch (cause) {
    throw new LockError('invalid-option', `tls cannot be used: ${messageOf(cause)}`, { cause })
  }
}
