/** The rights to a node: the access control lists of ZooKeeper. A child inherits nothing. */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import ipaddr from 'ipaddr.js'

/** Everything that an ACL can allow. */
export const allPermissions = ['read', 'write', 'create', 'delete', 'admin'] as const

/** One right to a node. `create` and `delete` are about its children, and `admin` is about its ACL. */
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

/** What a server found out about a client when the client connected. */
export interface Identity {
  readonly digests: readonly string[]
  /** `null` in a world without addresses. */
  readonly address: string | null
  /** Whether one of the digests is the `superDigest` of the servers. */
  readonly isSuper: boolean
  /** The client uses a gateway. Its protocol has digests of another form, which the gateway checks. */
  readonly isOutside?: true
}

/** The most entries of an ACL, and the most credentials of a client. */
export const entriesMax = 16

/** The most characters of an id in an ACL. */
export const idLengthMax = 129

/** Everybody may do everything. A node has this ACL unless it gets another one. */
export const openAcl: Acl = [{ scheme: 'world', id: 'anyone', permissions: allPermissions }]

/**
 * The id of `user:password` in an ACL: the user, a colon, and the SHA-256 of the whole text in hexadecimal
 * digits. The hash is quick, so the password must be long and random.
 */
export function digestOf(credential: string): string {
  return `${userOf(credential)}:${bytesToHex(sha256(utf8ToBytes(credential)))}`
}

/** Whether a text has the form that `digestOf` returns. */
export function isDigest(id: string): boolean {
  return /^[\w.@-]{1,64}:[\da-f]{64}$/.test(id)
}

/** Whether an ACL allows a client something. `null` stands for the open ACL. */
export function allows(acl: Acl | null, who: Identity, permission: Permission): boolean {
  if (acl === null || who.isSuper) return true
  return acl.some((entry) => entry.permissions.includes(permission) && names(entry, who))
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
export function aclSeenBy(acl: Acl | null, who: Identity): Acl {
  if (acl === null || allows(acl, who, 'admin')) return acl ?? openAcl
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

/** The parser also takes `127.1` and octal or hexadecimal numbers, with which a reader would see another address. */
function isNetwork(id: string): boolean {
  if (!ipaddr.isValid(id) && !ipaddr.isValidCIDR(id)) return false
  const last = id.replace(/^.*:|\/\d+$/g, '')
  return (id.includes(':') && !last.includes('.')) || ipaddr.IPv4.isValidFourPartDecimal(last)
}

function names({ scheme, id }: AclEntry, { digests, address }: Identity): boolean {
  if (scheme !== 'ip') return scheme === 'world' || digests.includes(id)
  if (address === null || !ipaddr.isValid(address)) return false
  // A socket of IPv6 shows a client of IPv4 as ::ffff:10.0.0.7.
  const own = ipaddr.process(address)
  if (!id.includes('/')) return own.toString() === ipaddr.process(id).toString()
  const [network, bits] = ipaddr.parseCIDR(id)
  return own.kind() === network.kind() && own.match(network, bits)
}
