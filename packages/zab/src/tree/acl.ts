/** ZooKeeper's access control lists. Children do not inherit them. */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import ipaddr from 'ipaddr.js'

/** Everything that an ACL can allow. */
export const allPermissions = ['read', 'write', 'create', 'delete', 'admin'] as const

/** A permission on a znode. `create` and `delete` apply to its children, and `admin` to its ACL. */
export type Permission = (typeof allPermissions)[number]

/**
 * Gives permissions to some clients.
 *
 * | scheme | id | clients |
 * |---|---|---|
 * | `world` | `anyone` | all |
 * | `digest` | the result of `digestOf` | those that know this user and password |
 * | `auth` | empty | stands for the digests of the client that sets the ACL |
 * | `ip` | `10.0.0.7` or `10.0.0.0/8`, also IPv6 | those that connect from there |
 */
export interface AclEntry {
  readonly scheme: 'world' | 'digest' | 'auth' | 'ip'
  readonly id: string
  readonly permissions: readonly Permission[]
}

/** An access control list, with 1 to 16 entries. A client may do what any entry allows it. */
export type Acl = readonly AclEntry[]

/** A client's identity, established when it connected. */
export interface Identity {
  readonly digests: readonly string[]
  /** `null` in a runtime without addresses. */
  readonly address: string | null
  /** Whether one of the digests is the `superDigest` of the servers. */
  readonly isSuper: boolean
  /** Whether the client is external and uses a gateway. Its digests have another form, which the gateway checks. */
  readonly isOutside?: true
}

/** The maximum number of entries in an ACL, and of credentials per client. */
export const entriesMax = 16

/** The maximum length of an ID in an ACL. */
export const idLengthMax = 129

/** Grants all permissions to everyone. This is the default ACL. */
export const openAcl: Acl = [{ scheme: 'world', id: 'anyone', permissions: allPermissions }]

/**
 * The id of `user:password` in an ACL: the user, a colon, and the SHA-256 of the whole string in hexadecimal
 * digits. The hash is fast, so the password must be long and random.
 */
export function digestOf(credential: string): string {
  return `${userOf(credential)}:${bytesToHex(sha256(utf8ToBytes(credential)))}`
}

/** Whether a string has the form that `digestOf` returns. */
export function isDigest(id: string): boolean {
  return /^[\w.@-]{1,64}:[\da-f]{64}$/.test(id)
}

/** Whether an ACL allows a client something. `null` stands for the open ACL. */
export function allows(acl: Acl | null, identity: Identity, permission: Permission): boolean {
  if (acl === null || identity.isSuper) return true
  return acl.some((entry) => entry.permissions.includes(permission) && matches(entry, identity))
}

/** The ACL as a node keeps it, without `auth`; `undefined` if it is not valid. */
export function resolveAcl(acl: Acl, { digests, isOutside }: Identity): Acl | undefined {
  if (digests.length === 0 && acl.some(({ scheme }) => scheme === 'auth')) return undefined
  const entries = acl.flatMap(
    (entry): Acl =>
      entry.scheme === 'auth' && entry.id === ''
        ? digests.map((id) => ({ ...entry, scheme: 'digest', id }))
        : [entry],
  )
  const isValid = (entry: AclEntry): boolean =>
    (isOutside === true && entry.scheme === 'digest') || isValidEntry(entry)
  return entries.length > 0 && entries.length <= entriesMax && entries.every(isValid)
    ? entries
    : undefined
}

/** The ACL as a client may see it. Only administrators see hashes, because these help to guess passwords. */
export function aclSeenBy(acl: Acl | null, identity: Identity): Acl {
  if (acl === null || allows(acl, identity, 'admin')) return acl ?? openAcl
  return acl.map((entry) =>
    entry.scheme === 'digest' ? { ...entry, id: `${userOf(entry.id)}:x` } : entry,
  )
}

function userOf(text: string): string {
  return text.slice(0, Math.max(0, text.indexOf(':')))
}

function isValidEntry({ scheme, id }: AclEntry): boolean {
  if (scheme === 'ip') return isNetwork(id)
  return scheme === 'world' ? id === 'anyone' : scheme === 'digest' && isDigest(id)
}

/** The parser also accepts `127.1` and octal or hexadecimal numbers, with which a reader would see another address. */
function isNetwork(id: string): boolean {
  if (!ipaddr.isValid(id) && !ipaddr.isValidCIDR(id)) return false
  const last = id.replace(/^.*:|\/\d+$/g, '')
  return (id.includes(':') && !last.includes('.')) || ipaddr.IPv4.isValidFourPartDecimal(last)
}

function matches({ scheme, id }: AclEntry, { digests, address }: Identity): boolean {
  if (scheme !== 'ip') return scheme === 'world' || digests.includes(id)
  if (address === null || !ipaddr.isValid(address)) return false
  // An IPv6 socket reports an IPv4 client as ::ffff:10.0.0.7.
  const own = ipaddr.process(address)
  if (!id.includes('/')) return own.toString() === ipaddr.process(id).toString()
  const [network, bits] = ipaddr.parseCIDR(id)
  return own.kind() === network.kind() && own.match(network, bits)
}
