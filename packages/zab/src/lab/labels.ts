import type { KvValue } from '@lockstep/check'
import type { Message } from '@lockstep/process'
import type { Glyph, Label } from '@lockstep/sim'
import type { ClientResult, ZabMessage } from '../core/messages.ts'
import type { Txn } from '../core/txn.ts'
import { type Zxid, zxidText } from '../core/zxid.ts'
import { shortLabel } from './lab-view.ts'

type Glyphs = {
  readonly [Type in ZabMessage['type']]: (m: Extract<ZabMessage, { type: Type }>) => Glyph
}

/** A message without the colour of an epoch. */
export function plainGlyph(shape: Glyph['shape'], label: Label): Glyph {
  return { shape, label, epoch: undefined }
}

/** A routine message, which only the ring draws. */
export function quietGlyph(shape: Glyph['shape'], label: Label): Glyph {
  return { ...plainGlyph(shape, label), isQuiet: true }
}

function withZxid(shape: Glyph['shape'], name: string, zxid: Zxid): Glyph {
  return { shape, label: `${name} ${zxidText(zxid)}`, epoch: zxid.epoch }
}

function batch(name: string, txns: readonly Txn[]): Glyph {
  const ends = txns.filter((_, i) => i === 0 || i === txns.length - 1)
  const label = `${name} ${ends.map(({ zxid }) => zxidText(zxid)).join('–')}`
  return { shape: 'square', label, epoch: txns[0]?.zxid.epoch }
}

/** The labels are ZooKeeper's packet types. */
const glyphs: Glyphs = {
  Notification: ({ vote, standing: serverState }) =>
    vote === null
      ? quietGlyph('triangle', { say: 'who-leads' })
      : {
          shape: 'triangle',
          label: { say: 'vote', leader: vote.leader, zxid: zxidText(vote.zxid) },
          epoch: vote.epoch,
          // A server that has a leader only repeats the ballot that won.
          isQuiet: serverState !== 'looking',
        },
  FollowerInfo: () => plainGlyph('disc', 'FOLLOWERINFO'),
  LeaderInfo: ({ epoch }) => ({ shape: 'disc', label: 'LEADERINFO', epoch }),
  AckEpoch: ({ last }) => withZxid('disc', 'ACKEPOCH', last),
  Diff: () => plainGlyph('disc', 'DIFF'),
  Trunc: ({ after }) => withZxid('disc', 'TRUNC', after),
  Snap: ({ at }) => withZxid('diamond', 'SNAP', at.zxid),
  NewLeader: ({ epoch }) => ({ shape: 'disc', label: 'NEWLEADER', epoch }),
  AckNewLeader: () => plainGlyph('disc', 'ACK'),
  UpToDate: () => plainGlyph('disc', 'UPTODATE'),
  Proposal: ({ txns }) => batch('PROPOSAL', txns),
  Inform: ({ txns }) => batch('INFORM', txns),
  Ack: ({ zxid }) => withZxid('square', 'ACK', zxid),
  Commit: ({ zxid }) => withZxid('square', 'COMMIT', zxid),
  CommitOnceSynced: ({ zxid }) => ({
    shape: 'square',
    label: { say: 'early-commit', zxid: zxidText(zxid) },
    epoch: zxid.epoch,
  }),
  Request: () => plainGlyph('square', 'REQUEST'),
  Declined: () => plainGlyph('square', { say: 'refused' }),
  Unchanged: () => quietGlyph('square', 'OK'),
  Ping: () => quietGlyph('dot', 'PING'),
  Closed: () => quietGlyph('dot', { say: 'closed' }),
  Connect: () => plainGlyph('chevron', { say: 'connect' }),
  Write: ({ op }) => plainGlyph('chevron', shortOperation(op)),
  Read: ({ query }) => plainGlyph('chevron', shortOperation(query)),
  ClientReply: ({ result }) => replyGlyph(result),
}

/** How a message is drawn. */
export function glyph(message: Message): Glyph {
  if (!Object.hasOwn(glyphs, message.type)) return { shape: 'disc', epoch: undefined }
  // The table is keyed by message type, so the cast is safe.
  return (glyphs[message.type as ZabMessage['type']] as (m: Message) => Glyph)(message)
}

/** Why a server gave no result. */
export function failureGlyph(code: string): Glyph {
  return plainGlyph('chevron', {
    say: code === 'not-serving' || code === 'in-doubt' ? code : 'refused',
  })
}

function replyGlyph(result: ClientResult): Glyph {
  if (result.type === 'connected') return plainGlyph('chevron', 'OK')
  if (result.type !== 'ok')
    return failureGlyph(result.type === 'refused' ? result.code : 'in-doubt')
  const response = result.value as KvValue | null
  if (response?.type !== 'value') return plainGlyph('chevron', 'OK')
  return plainGlyph(
    'chevron',
    response.value === null ? { say: 'missing' } : shortLabel(response.value),
  )
}

/** An operation in a few characters: `x=2`. A transaction of the leader itself has none. */
export function shortOperation(op: unknown): string {
  const { type, key, value } = (op ?? {}) as Readonly<Record<string, unknown>>
  if (typeof type !== 'string' || typeof key !== 'string') return '–'
  return shortLabel(typeof value === 'string' ? `${key}=${value}` : `${type} ${key}`)
}
