/** Converts identities and ACLs between ZooKeeper's forms and the tree's. */
import { createHash } from 'node:crypto'
import {
  type Acl,
  type AclEntry,
  allPermissions,
  digestOf,
  entriesMax,
  type Identity,
  idLengthMax,
} from '../../../tree/acl.ts'
import type { WireAcl } from '../wire/requests.ts'

const credentialLengthMax = 1024

/** A connection's identities. They are not part of the session, so a client reauthenticates on reconnecting. */
export class Credentials {
  /** ZooKeeper's digests, and those of `TreeClient`. So one password opens the znodes of both. */
  who: Identity
  /** ZooKeeper's digests alone. */
  readonly digests: string[] = []
  readonly #address: string

  constructor(address: string) {
    this.#address = address
    this.who = { digests: [], address, isSuper: false, isOutside: true }
  }

  get identities(): readonly (readonly [scheme: string, user: string])[] {
    const users = this.digests.map((id) => ['digest', userOf(id)] as const)
    return [['ip', this.#address], ...(this.who.isSuper ? [['super', ''] as const] : []), ...users]
  }

  /** Returns false if the authentication fails. A wrong password does not: it only matches no ACL. */
  add(scheme: string, credential: string, superDigests: readonly (string | undefined)[]): boolean {
    if (scheme !== 'digest') return scheme === 'ip'
    if (credential.length > credentialLengthMax) return false
    const id = `${userOf(credential)}:${createHash('sha1').update(credential).digest('base64')}`
    if (this.digests.includes(id)) return true
    if (this.digests.length === entriesMax) return false
    this.digests.push(id)
    const digests = [...this.who.digests, id, digestOf(credential)]
    this.who = { ...this.who, digests, isSuper: digests.some((one) => superDigests.includes(one)) }
    return true
  }
}

function userOf(text: string): string {
  return text.split(':', 1)[0] ?? ''
}

const allBits = 2 ** allPermissions.length - 1

/** Whether this is the default open ACL, which a znode need not store. */
export function isOpen(acl: readonly WireAcl[]): boolean {
  const [only] = acl
  return (
    acl.length === 1 && only?.perms === allBits && only.scheme === 'world' && only.id === 'anyone'
  )
}

/** The ACL as the tree keeps it; `undefined` if it is not valid. `auth` stands for the client's digests. */
export function aclForTree(acl: readonly WireAcl[], digests: readonly string[]): Acl | undefined {
  const distinct = new Map(acl.map((one) => [`${one.perms} ${one.scheme} ${one.id}`, one]))
  const entries: AclEntry[] = []
  for (const entry of distinct.values()) {
    const named = namedBy(entry, digests)
    if (named.length === 0 || entries.length + named.length > entriesMax) return undefined
    const permissions = allPermissions.filter((_, bit) => (entry.perms & (1 << bit)) !== 0)
    entries.push(...named.map((one) => ({ ...one, permissions })))
  }
  const isValid = entries.length > 0 && entries.every(({ id }) => id.length <= idLengthMax)
  return isValid ? entries : undefined
}

/** The identities that an entry names; none if it is invalid. */
function namedBy(
  { scheme, id }: WireAcl,
  digests: readonly string[],
): readonly Omit<AclEntry, 'permissions'>[] {
  if (scheme === 'auth') return digests.map((digest) => ({ scheme: 'digest', id: digest }))
  if (scheme === 'world') return id === 'anyone' ? [{ scheme, id }] : []
  // Java's `split` drops empty parts at the end.
  if (scheme === 'digest') return /^[^:]*:[^:]+:*$/.test(id) ? [{ scheme, id }] : []
  if (scheme !== 'ip' || !/^(\d+\.){3}\d+(\/\d+)?$/.test(id)) return []
  const numbers = id.split(/[./]/).map(Number)
  if (numbers.some((number, index) => number > (index < 4 ? 255 : 32))) return []
  // The tree would read leading zeros as octal.
  return [{ scheme, id: id.replaceAll(/\b0+(?=\d)/g, '') }]
}

export function aclForWire(acl: Acl): readonly WireAcl[] {
  return acl.map(({ scheme, id, permissions }) => ({
    perms: permissions.reduce((bits, one) => bits | (1 << allPermissions.indexOf(one)), 0),
    scheme,
    id,
  }))
}
