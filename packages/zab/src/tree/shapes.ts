import type { Shapes } from '@lockstep/process'

/**
 * The objects in creates, sets and gets, with their keys in the order of the code. Give them to `startNode`
 * and `connectClient` as `shapes`, and messages become smaller and faster.
 */
export const treeShapes: Shapes = [
  ['epoch', 'counter'],
  // `turn` is a sequence number, and `heard` a cumulative acknowledgement.
  ['type', 'connection', 'turn', 'heard', 'asks', 'id'],
  ['type', 'connection', 'heard', 'waitMs', 'again', 'id'],
  ['type', 'writes'],
  ['type', 'query', 'watch'],
  ['type', 'path'],
  ['type', 'path', 'data', 'version'],
  ['type', 'path', 'data', 'mode', 'sequential'],
  ['type', 're', 'result', 'first', 'news', 'zxid'],
  ['type', 'turn', 'result', 'zxid'],
  ['type', 'answer'],
  ['type', 'results'],
  ['type', 'data', 'stat'],
  ['path', 'stat'],
  [
    'czxid',
    'mzxid',
    'pzxid',
    'ctime',
    'mtime',
    'version',
    'cversion',
    'aversion',
    'ephemeralOwner',
    'dataLength',
    'numChildren',
  ],
  ['from', 'to', 'number', 'received'],
  ['type', 'link'],
  ['type', 'zxid', 'link'],
  ['type', 'txns', 'link'],
  ['type', 'requests', 'link'],
  ['request', 'op'],
  ['type', 'writes', 'session', 'connection'],
  ['type', 'sessions'],
  ['type', 'request', 'after', 'link'],
  ['type', 'zxid', 'op', 'origin'],
  ['server', 'request'],
  ['type', 'wall', 'nodes'],
  ['type', 'path', 'data'],
  ['type', 'path', 'created', 'children'],
]
