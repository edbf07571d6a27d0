/** Parses the requests of ZooKeeper's clients. */
import { isUtf8 } from 'node:buffer'
import { unreachable } from '@lockstep/process'
import type { Zxid } from '../../../core/zxid.ts'
import type { Content } from '../../../tree/data.ts'
import { opCodes, type OpName } from './codes.ts'
import { JuteReader, MalformedError } from './jute.ts'

/** The first frame of a connection. */
export interface Connect {
  readonly type: 'connect'
  readonly lastZxidSeen: Zxid
  readonly timeoutMs: number
  /** 0 for a new session. */
  readonly session: Zxid
  /** In hexadecimal digits. */
  readonly password: string
  /** Old clients leave out the flag `readOnly`, and expect none in the reply. */
  readonly hasReadOnly: boolean
}

export interface WireAcl {
  /** One bit for each permission. */
  readonly perms: number
  readonly scheme: string
  readonly id: string
}

export interface Create {
  readonly type: 'create' | 'create2' | 'createContainer' | 'createTTL'
  readonly path: string
  readonly content: Content
  readonly acl: readonly WireAcl[]
  readonly flags: number
  /** -1 unless the type is `createTTL`. */
  readonly ttlMs: number
}

/** A `version` of -1 matches every version. */
export type WireWrite =
  | Create
  | ({ readonly path: string; readonly version: number } & (
      | { readonly type: 'delete' | 'check' }
      | { readonly type: 'setData'; readonly content: Content }
      | { readonly type: 'setACL'; readonly acl: readonly WireAcl[] }
    ))

export interface WireRead {
  readonly type:
    | 'exists'
    | 'getData'
    | 'getChildren'
    | 'getChildren2'
    | 'getACL'
    | 'getEphemerals'
    | 'getAllChildrenNumber'
  readonly path: string
  readonly watch: boolean
}

/** The watches that a client had on its last connection, and the last transaction that it saw there. */
export interface SetWatches {
  readonly type: 'setWatches'
  readonly since: Zxid
  readonly data: readonly string[]
  readonly exist: readonly string[]
  readonly child: readonly string[]
  readonly persistent: readonly string[]
  readonly recursive: readonly string[]
}

export interface WatchRequest {
  readonly type: 'addWatch' | 'checkWatches' | 'removeWatches'
  readonly path: string
  /** An `AddWatchMode`, or else a `WatcherType`. */
  readonly mode: number
}

export type Request =
  | WireWrite
  | WireRead
  | SetWatches
  | WatchRequest
  | { readonly type: 'multi'; readonly ops: readonly WireWrite[] }
  | { readonly type: 'multiRead'; readonly ops: readonly WireRead[] }
  | { readonly type: 'sync'; readonly path: string }
  | { readonly type: 'auth'; readonly scheme: string; readonly credential: string }
  | { readonly type: 'reconfig'; readonly servers: readonly string[]; readonly leaving: string }
  | { readonly type: 'closeSession' }
  | { readonly type: 'ping' | 'whoAmI' | 'sasl' }
  | { readonly type: 'unknown' | 'malformed'; readonly why: string }

/** A request, and the xid that its reply echoes. */
export interface XidRequest {
  readonly xid: number
  readonly request: Request
}

/** The xid of every ping reply. */
const pingXid = -2

const opNames = new Map<number, OpName>(
  Object.entries(opCodes).map(([name, code]) => [code, name as OpName]),
)

/** @throws {MalformedError} */
export function connectOf(frame: Buffer): Connect {
  const from = new JuteReader(frame)
  // The version of the protocol has always been 0, and ZooKeeper ignores it.
  from.int()
  return {
    type: 'connect',
    lastZxidSeen: from.zxid(),
    timeoutMs: from.int(),
    session: from.zxid(),
    password: from.buffer()?.toString('hex') ?? '',
    hasReadOnly: !from.isAtEnd,
  }
}

/** @throws {MalformedError} if the frame has no header, so that no reply could name it. */
export function requestOf(frame: Buffer): XidRequest {
  const from = new JuteReader(frame)
  const xid = from.int()
  const code = from.int()
  const type = opNames.get(code)
  // A check outside of a multi once stopped whole ensembles (ZOOKEEPER-2623).
  if (type === undefined || type === 'check') {
    return { xid, request: { type: 'unknown', why: `the operation ${code} is not known` } }
  }
  try {
    return { xid: type === 'ping' ? pingXid : xid, request: bodyOf(type, from) }
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error
    return { xid, request: { type: 'malformed', why: `${type}: ${error.message}` } }
  }
}

function bodyOf(type: OpName, from: JuteReader): Request {
  switch (type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return createOf(type, from)
    case 'delete':
    case 'check':
      return { type, path: from.text(), version: from.int() }
    case 'setData':
      return { type, path: from.text(), content: contentOf(from), version: from.int() }
    case 'setACL':
      return { type, path: from.text(), acl: aclOf(from), version: from.int() }
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
      return { type, path: from.text(), watch: from.flag() }
    case 'getACL':
    case 'getEphemerals':
    case 'getAllChildrenNumber':
      return { type, path: from.text(), watch: false }
    case 'addWatch':
    case 'checkWatches':
    case 'removeWatches':
      return { type, path: from.text(), mode: from.int() }
    case 'setWatches':
    case 'setWatches2':
      return setWatchesOf(from, type === 'setWatches2')
    case 'multi':
      return { type, ops: opsOf(from, inMulti) as readonly WireWrite[] }
    case 'multiRead':
      return { type, ops: opsOf(from, ['getData', 'getChildren']) as readonly WireRead[] }
    case 'sync':
      return { type, path: from.text() }
    case 'auth':
      // The field `type` has no meaning.
      from.int()
      return { type, scheme: from.text(), credential: from.text() }
    case 'reconfig': {
      const [joining, leaving, members] = [from.text(), from.text(), from.text()]
      return { type, servers: `${joining},${members}`.split(',').filter(Boolean), leaving }
    }
    case 'ping':
    case 'whoAmI':
    case 'closeSession':
    case 'sasl':
      return { type }
    default:
      return unreachable(type)
  }
}

function createOf(type: Create['type'], from: JuteReader): Create {
  return {
    type,
    path: from.text(),
    content: contentOf(from),
    acl: aclOf(from),
    flags: from.int(),
    ttlMs: type === 'createTTL' ? from.long() : -1,
  }
}

/** Bytes that are UTF-8 become a string, so that `TreeClient` reads the same. */
function contentOf(from: JuteReader): Content {
  const bytes = from.buffer()
  if (bytes === null) return { data: '', encoding: 'null' }
  if (isUtf8(bytes)) return { data: bytes.toString() }
  return { data: bytes.toString('base64'), encoding: 'base64' }
}

function aclOf(from: JuteReader): readonly WireAcl[] {
  return from.vector(() => ({ perms: from.int(), scheme: from.text(), id: from.text() }))
}

function setWatchesOf(from: JuteReader, hasPersistent: boolean): SetWatches {
  const paths = (): readonly string[] => from.vector(() => from.text())
  return {
    type: 'setWatches',
    since: from.zxid(),
    data: paths(),
    exist: paths(),
    child: paths(),
    persistent: hasPersistent ? paths() : [],
    recursive: hasPersistent ? paths() : [],
  }
}

const inMulti: readonly OpName[] = [
  'create',
  'create2',
  'createContainer',
  'createTTL',
  'delete',
  'setData',
  'check',
]

/** Each operation has a header of a type, the flag `done`, and an unused error. */
function opsOf(from: JuteReader, allowed: readonly OpName[]): readonly Request[] {
  const ops: Request[] = []
  for (;;) {
    const [code, isDone] = [from.int(), from.flag(), from.int()]
    if (isDone) return ops
    const type = opNames.get(code)
    if (type === undefined || !allowed.includes(type)) {
      throw new MalformedError(`the operation ${code} cannot be a part of it`)
    }
    ops.push(bodyOf(type, from))
  }
}
