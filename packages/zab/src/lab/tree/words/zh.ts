import type { AreaWords, Phrases } from '@lockstep/sim'
import { zh as zab } from '../../words/zh.ts'

const phrases: Phrases = [
  ['ZooKeeper: a tree that clients watch', 'ZooKeeper：客户端可以监视的树'],
  ['a disk was lost', '有磁盘丢失了数据'],
  ['session {id} begins', '会话 {id} 开始'],
  ['session {id} moves', '会话 {id} 转移'],
  ['session {id} ends', '会话 {id} 结束'],
  ['refused', '已拒绝'],
  ['read {path}', '读取 {path}'],
  ['{op}, after an event', '{op}，此前收到事件'],
  ['{op} → exists already', '{op} → 已经存在'],
  ['{op} → has children', '{op} → 有子节点'],
  [
    'alive PATH DATA, for a node that disappears with your session',
    'alive PATH DATA，节点会随你的会话消失',
  ],
  ["a path begins with '/'", '路径以“/”开头'],
  ['a path has at most {#n} bytes', '路径最多 {n} 个字节'],
  ['a path has no control characters, and no special ones', '路径不能有控制字符和特殊字符'],
  [
    "a path has a name between two '/', and does not end with one",
    '路径的两个“/”之间必须有名字，并且不以“/”结尾',
  ],
  ["no name in a path is '.' or '..'", '路径中的名字不能是“.”或“..”'],
  ['the session is over, and its ephemeral nodes are gone', '会话已经结束，它的临时节点也消失了'],
  ['the session uses another connection now', '会话现在使用另一个连接'],
  ['the connection broke before the answer came', '连接在回答到来之前断开了'],
  ['the operation is too large, or not valid', '操作太大，或者无效'],
  [
    'A server tells its clients of a change only after the next one (ZooKeeper guide, watches).',
    '服务器要等到下一次变化之后，才把这次变化告诉客户端（ZooKeeper 指南，监视）。',
  ],
  [
    'A server reads the newest state from its own memory, and asks nobody (ZOOKEEPER-1675).',
    '服务器从自己的内存读取“最新”状态，没有询问其他服务器（ZOOKEEPER-1675）。',
  ],
  [
    'A server keeps its answers, and does not notice that the node has changed (ZooKeeper guide, sequential consistency).',
    '服务器保留自己的回答，没有发现节点已经改变（ZooKeeper 指南，顺序一致性）。',
  ],
  [
    'Heartbeats wait behind the writes at a busy leader, which then expires healthy sessions (ZooKeeper guide, sessions).',
    '领导者繁忙时，心跳排在写请求之后，正常的会话因此过期（ZooKeeper 指南，会话）。',
  ],
  [
    'A busy server refuses requests and does not queue them, so a client can starve (ZooKeeper guide, timeliness).',
    '繁忙的服务器直接拒绝请求而不排队，客户端可能一直得不到服务（ZooKeeper 指南，及时性）。',
  ],
  ['create {data} by {client}', 'create {data}（{client}）'],
  ['set {data} by {client}', 'set {data}（{client}）'],
  ['delete by {client}', 'delete（{client}）'],
  ['one history', '同一历史'],
  ['watch order', '监视顺序'],
  [
    '{client} wrote {data} last, and an earlier write took effect after that',
    '{client} 最后写入 {data}，而更早的写入在它之后才生效',
  ],
  [
    'An answer of transaction {zxid} lacks {data}, which transaction {other} wrote',
    '事务 {zxid} 时的回答缺少事务 {other} 写入的 {data}',
  ],
  ['One history: {#n} reads', '同一历史：{n} 次读取'],
  [
    '{client} saw {data} at {path}, and did not hear of the change before',
    '{client} 在 {path} 看到 {data}，此前却没有收到变化的事件',
  ],
  ['Events before states: {#n} watches', '事件先于新状态：{n} 次监视'],
]

/** What the lab says to people in Simplified Chinese. */
export const zh: AreaWords = {
  experiments: {
    'zk-stale-read': {
      title: '旧的价格，以及怎样得到新的',
      summary: '每台服务器都用自己内存里的数据回答。慢的服务器会给出旧数据。',
      steps: {
        reads: {
          text: 'c1 创建了[节点|znode]（znode）/price，数据是 10。c2 从 {n2} 读取它，{n2} 用自己内存里的数据回答。',
        },
        slow: { text: '从现在起，领导者的消息晚 180 毫秒才到 {n2}。' },
        writes: { text: 'c1 把价格改为 20。三台服务器中有两台有了这次修改，所以它已经保存。' },
        stale: {
          text: 'c2 又向 {n2} 询问价格。{n2} 还不知道这次修改。',
          ask: 'c2 会得到哪个价格？',
          answer: '{n2} 不询问别的服务器，只用自己已有的数据回答。',
        },
        old: { text: 'c2 得到 10。这个回答是旧的，但片刻之前它还是对的。' },
        synced: {
          text: 'c2 调用 sync。{n2} 询问领导者，等到拥有领导者知道的一切之后才回答。',
        },
        fresh: {
          text: '现在 c2 读到 20。大多数读取不需要 sync。如果有人告诉你数据变了，就先调用它。',
        },
      },
    },
    'zk-sync-hole': {
      title: 'sync 之后仍是旧价格',
      summary: 'sync 只询问领导者。如果领导者已被取代，自己却不知道，会怎么样？',
      steps: {
        reads: { text: '[节点|znode]（znode）/price 的数据是 10。c3 从领导者 {n3} 读取它。' },
        cut: { text: '网络把 {n3} 与其他服务器隔开。{n3} 的时钟走得慢，所以它很晚才会发现。' },
        new: { text: '另外两台服务器选出了 {leader}。{n3} 仍然以为自己是领导者。' },
        writes: { text: 'c1 把价格改为 20。三台服务器中有两台有了这次修改，所以它已经保存。' },
        syncs: {
          text: 'c3 想要最新的价格。它先在 {n3} 调用 sync，然后读取。',
          ask: 'c3 会得到哪个价格？',
          answer: '领导者独自回答 sync，不检查多数服务器是否还跟随自己。',
        },
        old: { text: '20 早已保存，c3 却得到 10。ZooKeeper 也有这个漏洞（ZOOKEEPER-1675）。' },
        latest: {
          text: 'c3 改用 latest 再次询问。这种读取和写入一样需要多数服务器，所以 c3 等了一会儿，得到 20。',
        },
      },
    },
    'zk-session-moves': {
      title: '服务器停了，会话还在',
      summary: '节点会随客户端的会话一起消失。会话什么时候结束？',
      steps: {
        creates: {
          text: 'c1 创建[临时|ephemeral]（ephemeral）节点 /worker，表示 c1 还在工作。c1 使用 {n1}。',
        },
        crash: {
          text: '{n1} 崩溃了。',
          ask: 'c1 的[会话|session]（session）能继续吗？',
          choices: { yes: '能', no: '不能' },
          answer: '所有服务器都知道这个会话，所以 c1 可以在另一台服务器上继续。',
        },
        moves: { text: '{n1} 不再回答。c1 把会话转移到另一台服务器。' },
        alive: { text: 'c2 查找 /worker，节点还在。' },
        away: {
          text: '网络切断了 c1。没有服务器收到 c1 的消息，1.5 秒后领导者结束这个会话。',
        },
        gone: { text: 'c2 再次查找。节点已经随会话消失，所以 c2 知道 c1 不在了。' },
        hears: {
          text: 'c1 恢复连接，得知会话已经结束。它不能再以为自己还拥有那个节点。',
        },
      },
    },
    'zk-watch-order': {
      title: '新数据比事件先到',
      summary: '客户端在收到变化的事件之前，一直相信自己记住的数据。所以事件必须先到。',
      steps: {
        creates: { text: 'c1 创建[节点|znode]（znode）/colour，数据是 red。' },
        watches: {
          text: 'c2 读到 red，并设置了[监视|watch]（watch）。在收到事件之前，c2 可以一直记住 red。',
        },
        changes: {
          text: 'c1 把数据改为 blue。',
          ask: 'c2 必须先得到什么？',
          choices: { event: '事件', data: '新数据' },
          answer: '收到事件之后，c2 就不再相信自己记住的数据。',
        },
        sees: {
          text: '这次运行违反了规则：c2 看到了 blue，却没有收到事件。c2 的其他部分仍在使用 red。',
        },
      },
    },
  },
  glossary: {
    znode: { word: '节点', text: 'ZooKeeper 的树中的一个位置，有数据，也可以有子节点。' },
    ephemeral: { word: '临时', text: '临时节点会随创建它的客户端的会话一起消失。' },
    session: {
      word: '会话',
      text: '服务器对一个客户端的了解。如果一段时间内没有服务器收到客户端的消息，会话就结束。',
    },
    watch: { word: '监视', text: '请求在节点下一次改变时得到通知。' },
  },
  phrases: [...(zab.phrases ?? []), ...phrases],
}
