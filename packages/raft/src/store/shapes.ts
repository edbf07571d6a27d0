import type { Shapes } from '@lockstep/process'
import type { Command, Entry, Session } from '../core/command.ts'
import type { KeyValue } from './key-value.ts'
import type { KvValue, PutResult, StoreOp, TxnOp, TxnResult } from './operation.ts'
import type { Put, PutsCommand, PutsResult } from './puts.ts'
import type { Item } from './format.ts'
import type {
  AppendEntries,
  AppendResult,
  ClientRead,
  ClientReply,
  ClientRequest,
  ClientResult,
  ConfirmLeader,
  LeaderConfirmed,
  ReadIndex,
  ReadIndexResult,
} from '../core/messages.ts'

/** A key of any of the objects in a union type. */
type KeyOf<T> = T extends unknown ? keyof T : never
type Keys<T> = readonly KeyOf<T>[]

/** The objects in puts, reads, transactions and snapshots, with their keys in the order of the code. */
export const storeShapes: Shapes = [
  // `founding` is the cluster ID.
  ['type', 'session', 'op', 'founding', 'id'] satisfies Keys<ClientRequest>,
  ['client', 'seq', 'received'] satisfies Keys<Session>,
  ['type', 'key', 'value'] satisfies Keys<StoreOp>,
  ['type', 'key'] satisfies Keys<StoreOp>,
  ['type', 'key', 'from', 'to'] satisfies Keys<StoreOp>,
  ['type', 'op', 'from', 'id'] satisfies Keys<ClientRead>,
  ['type', 're', 'result'] satisfies Keys<ClientReply>,
  ['type', 'value'] satisfies Keys<ClientResult>,
  ['type'] satisfies Keys<KvValue>,
  ['type', 'existed'] satisfies Keys<KvValue>,
  ['type', 'swapped'] satisfies Keys<KvValue>,
  ['type', 'index', 'term', 'time', 'command'] satisfies Keys<Entry>,
  ['type', 'session', 'op'] satisfies Keys<Command>,
  [
    'type',
    'term',
    'prevIndex',
    'prevTerm',
    'entries',
    'commit',
    'founding',
    'until',
  ] satisfies Keys<AppendEntries>,
  ['type', 'term', 'success', 'match'] satisfies Keys<AppendResult>,
  ['type', 'term', 'round', 'founding'] satisfies Keys<ConfirmLeader>,
  ['type', 'term', 'round'] satisfies Keys<LeaderConfirmed>,
  ['type', 'term', 'incarnation', 'batch', 'confirms'] satisfies Keys<ReadIndex>,
  ['type', 'term', 'incarnation', 'batch', 'index'] satisfies Keys<ReadIndexResult>,
  ['type', 'kv'] satisfies Keys<Item>,
  ['key', 'value', 'createRevision', 'modRevision', 'version', 'lease'] satisfies Keys<KeyValue>,
  ['type', 'compare', 'success', 'failure'] satisfies Keys<TxnOp>,
  ['type', 'revision', 'succeeded', 'results'] satisfies Keys<TxnResult>,
  ['type', 'revision'] satisfies Keys<PutResult>,
  ['type', 'puts'] satisfies Keys<PutsCommand>,
  ['key', 'value'] satisfies Keys<Put>,
  ['type', 'revisions'] satisfies Keys<PutsResult>,
]
