import type { Phrases } from '@lockstep/sim'

const stage: Phrases = [
  ['ZAB: atomic broadcast', 'ZAB：原子广播'],
  ['epoch', 'epoch'],
  ['follower', 'Follower'],
  ['leader', 'Leader'],
  ['observer', 'Observer'],
  ['looking', 'LOOKING'],
  [
    'LOOKING server, with a dot for each vote that it needs',
    'LOOKING 状态的节点，每个点代表它需要的一票',
  ],
  ['observer, which has no vote', 'Observer，没有投票权'],
  ['vote', '选票'],
  ['discovery or synchronization', '发现或同步阶段的消息'],
  ['proposal, ACK or commit', '提议、确认或提交'],
  ['snapshot', '快照'],
  ['heartbeat', '心跳'],
  ["a client's request or its response", '客户端的请求或响应'],
  [
    'The bar below a server shows its log: end, durable, committed, applied.',
    '节点下方的横条表示它的日志：末尾、已落盘、已提交、已应用。',
  ],
]

const failures: Phrases = [
  ['no server has a leader', '所有节点都没有 Leader'],
  ['the server has forgotten this client', '节点不再认识这个客户端'],
  ['the servers have too many open requests', '节点未完成的请求太多'],
  ['every server is older than what this client has seen', '所有节点的状态都比客户端见过的旧'],
  [
    'the machine does not know this operation, or the operation is too large',
    '状态机不认识这个操作，或者操作太大',
  ],
  ['no server answers', '没有节点响应'],
  ['the server gave no answer in time', '节点没有及时响应'],
]

const operations: Phrases = [
  ['{op} → missing', '{op} → 不存在'],
  ['{op} → deleted', '{op} → 已删除'],
  ['{op} → swapped', '{op} → 已替换'],
  ['{op} → not swapped', '{op} → 未替换'],
  ["there is no '{verb}'; try one of: {examples}", '没有“{verb}”，请试试：{examples|、}'],
  ['expected: {usage}', '应为：{usage}'],
  ['{usage}, where - as FROM means a missing key', '{usage}，FROM 写 - 表示键不存在'],
]

const rules: Phrases = [
  [
    'A follower says that it has the history of its leader before its disk has that history (ZOOKEEPER-4646).',
    'Follower 还没有把 Leader 的日志写入磁盘，就说自己已经有了（ZOOKEEPER-4646）。',
  ],
  [
    'A follower writes down the new epoch before it has the history of that epoch (ZOOKEEPER-4643).',
    'Follower 还没有得到新 epoch 的日志，就先记下了新 epoch（ZOOKEEPER-4643）。',
  ],
  [
    'A server acknowledges transactions that are in its memory, but not on its disk (ZOOKEEPER-4882).',
    '节点确认了只在内存、不在磁盘上的事务（ZOOKEEPER-4882）。',
  ],
  [
    'The servers elect the one whose name comes last, and nobody looks at its history (ZAB paper, step l.1.2).',
    '节点选出名字排在最后的一个，没有人检查它的日志（ZAB 论文，步骤 l.1.2）。',
  ],
  [
    'A follower removes one transaction more than its leader said (ZOOKEEPER-1156).',
    'Follower 比 Leader 的要求多删除了一个事务（ZOOKEEPER-1156）。',
  ],
  [
    'A follower commits a transaction once its own disk has it, although no majority has it (ZAB paper, step l.3.2).',
    '事务刚写入 Follower 自己的磁盘，Follower 就提交了它，而多数派还没有这个事务（ZAB 论文，步骤 l.3.2）。',
  ],
  [
    'A follower goes on after the first part of a snapshot, and does not wait for the rest (ZOOKEEPER-3104).',
    'Follower 收到快照的第一部分就继续，不等其余部分（ZOOKEEPER-3104）。',
  ],
  [
    'A server applies transactions that are not committed, and keeps their effect when they are removed (ZOOKEEPER-5010).',
    '节点应用了未提交的事务，事务删除后仍保留其结果（ZOOKEEPER-5010）。',
  ],
  [
    'A server removes surplus transactions from its memory, but not from its disk (ZOOKEEPER-2845).',
    '节点只从内存中删除多余的事务，没有从磁盘上删除（ZOOKEEPER-2845）。',
  ],
  [
    'A follower has the snapshot of its leader in memory, but not on its disk (ZOOKEEPER-3642).',
    'Follower 把 Leader 的快照只放在内存里，没有写入磁盘（ZOOKEEPER-3642）。',
  ],
  [
    'A server with an empty disk gets only new transactions, although its leader has forgotten the old ones (ZOOKEEPER-4352).',
    'Leader 已经不保留旧的事务，却只把新的事务发给磁盘为空的节点（ZOOKEEPER-4352）。',
  ],
  [
    'A leader has forgotten what a late follower needs next, and sends only what comes after that (ZOOKEEPER-2418).',
    'Leader 不再保留落后的 Follower 接下来需要的事务，却跳过它们，只发送后面的（ZOOKEEPER-2418）。',
  ],
  [
    'A server that lost its disk helps to elect a leader as if it remembered everything (ZOOKEEPER-2325).',
    '丢失了磁盘数据的节点参与选举 Leader，好像什么都没有忘记（ZOOKEEPER-2325）。',
  ],
  [
    'A server answers a client that has seen newer data elsewhere (ZooKeeper guide, single system image).',
    '客户端在别处见过更新的数据，节点仍然返回旧数据（ZooKeeper 指南，单一系统映像）。',
  ],
  [
    'A follower replaces its history by an older snapshot, and gets the rest only later (ZAB paper, step f.2.1).',
    'Follower 用一份更旧的快照替换自己的日志，其余事务稍后才收到（ZAB 论文，步骤 f.2.1）。',
  ],
  [
    'A client repeats a write that a restarted server refused, although that server took a copy of it before.',
    '节点重启后拒绝了一次写入，客户端于是重试，但这个节点在重启前已经接受过它的一个副本。',
  ],
  [
    'The numbers of an epoch run into the next epoch, which then has two leaders (ZOOKEEPER-1277).',
    '一个 epoch 的编号溢出到下一个 epoch，下一个 epoch 就有了两个 Leader（ZOOKEEPER-1277）。',
  ],
]

const judges: Phrases = [
  ['client order', '客户端顺序'],
  ['primary integrity', '主进程完整性'],
  ['one leader for each epoch', '每个 epoch 只有一个 Leader'],
  ['durability', '持久性'],
  ['integrity', '完整性'],
  ['local primary order', '局部主序'],
  ['global primary order', '全局主序'],
  ['equal states', '状态一致'],
  ['total order', '全序'],
]

/** The English texts of the lab in Simplified Chinese. */
export const phrases: Phrases = [...stage, ...failures, ...operations, ...rules, ...judges]
