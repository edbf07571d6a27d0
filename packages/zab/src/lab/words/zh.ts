import type { AreaWords, Phrases } from '@lockstep/sim'
import { running } from './zh-running.ts'

const stage: Phrases = [
  ['ZAB: the broadcast of ZooKeeper', 'ZAB：ZooKeeper 的广播协议'],
  ['epoch', '纪元'],
  ['epoch {#n}', '纪元 {n}'],
  ['follower', '跟随者'],
  ['leader', '领导者'],
  ['observer', '观察者'],
  ['looking', '寻找领导者'],
  [
    'server that looks for a leader, with a dot for each vote that it needs',
    '正在寻找领导者的服务器，每个点是它需要的一票',
  ],
  ['observer, which has no vote', '观察者，没有投票权'],
  ['vote', '选票'],
  ['step between a leader and a new follower', '领导者与新跟随者之间的一步'],
  ['transaction, or its acknowledgement', '事务，或对事务的确认'],
  ['snapshot', '快照'],
  ['sign of life', '存活信号'],
  ['request or answer of a client', '客户端的请求或回答'],
  [
    'The bar below a server shows its history: end, durable, committed, applied.',
    '服务器下方的横条表示它的历史：末尾、已落盘、已提交、已应用。',
  ],
]

const events: Phrases = [
  ['{node} looks for a leader, in round {#round}', '{node} 在第 {round} 轮寻找领导者'],
  ['{node} now votes for {leader}', '{node} 改投 {leader}'],
  ['{node} joins round {#round} of the election', '{node} 加入第 {round} 轮选举'],
  ['{node} takes {leader} for the leader', '{node} 认定 {leader} 为领导者'],
  ['{node} proposes epoch {#epoch}', '{node} 提议纪元 {epoch}'],
  ['{node} accepts epoch {#epoch}', '{node} 接受纪元 {epoch}'],
  ['{node} sends the missing transactions to {peer}', '{node} 把缺少的事务发给 {peer}'],
  [
    '{node} orders to remove the surplus transactions of {peer}',
    '{node} 要求 {peer} 删除多余的事务',
  ],
  ['{node} sends a snapshot to {peer}', '{node} 向 {peer} 发送快照'],
  [
    '{node} removes transactions after {zxid}: {#removed}',
    '{node} 删除 {zxid} 之后的事务，共 {removed} 个',
  ],
  [
    '{node} has the state after transaction {zxid} from a snapshot',
    '{node} 从快照得到事务 {zxid} 之后的状态',
  ],
  [
    '{node} keeps its history, which has all of the snapshot at {zxid}',
    '{node} 保留自己的历史，因为其中已包含 {zxid} 处快照的全部内容',
  ],
  ['{node} is busy, and queues further requests', '{node} 繁忙，后续请求开始排队'],
  ['{node} takes a snapshot after {#index} transactions', '{node} 在 {index} 个事务之后保存快照'],
  ['{node} leads epoch {#epoch}', '{node} 领导纪元 {epoch}'],
  ['{node} is up to date in epoch {#epoch}', '{node} 在纪元 {epoch} 中已经同步'],
  ['{node} leaves its leader: {reason}', '{node} 离开领导者：{reason}'],
  ['{node} stops leading: {reason}', '{node} 不再领导：{reason}'],
  [
    '{node} cannot tell what became of open requests: {#open}',
    '{node} 不知道未完成的请求结果如何，共 {open} 个',
  ],
  ['{node} refuses a message of {peer}', '{node} 拒绝 {peer} 的消息'],
  [
    '{node} refuses to lead {peer}, which claims what cannot be',
    '{node} 拒绝领导 {peer}，因为它声称的内容不可能成立',
  ],
  [
    '{node} ignores {peer}, which belongs to another ensemble',
    '{node} 忽略 {peer}，因为它属于另一个集群',
  ],
  ['{node} learns that {peer} has lost its disk', '{node} 得知 {peer} 丢失了磁盘数据'],
]

const reasons: Phrases = [
  ['it hears no majority', '它联系不到多数服务器'],
  [
    '{node} has lost its disk, and the others are not a majority',
    '{node} 丢失了磁盘数据，而其他服务器不是多数',
  ],
  ['no majority came in time', '多数服务器没有及时到来'],
  ['{node} has accepted a later epoch', '{node} 已经接受了更新的纪元'],
  ['{node} has a later history', '{node} 的历史更新'],
  ['its leader belongs to another ensemble', '领导者属于另一个集群'],
  ['it does not believe epoch {#epoch}', '它不相信纪元 {epoch}'],
  ['there are no epochs left', '纪元编号用完了'],
  ['its leader hung up', '领导者断开了连接'],
  ['it does not hear its leader', '它收不到领导者的消息'],
  ['epoch {#epoch} is over', '纪元 {epoch} 已经结束'],
  ['epoch {#epoch} is not the one it accepted', '纪元 {epoch} 不是它接受的纪元'],
  ['its leader lacks a committed transaction', '它的领导者缺少一个已提交的事务'],
  ['its history does not fit at {zxid}', '它的历史在 {zxid} 处对不上'],
  ['the leader speaks as a follower', '领导者发来了跟随者的消息'],
  ['no server has a leader', '没有服务器有领导者'],
  ['the server has forgotten this client', '服务器不再认识这个客户端'],
  ['the servers have too many open requests', '服务器未完成的请求太多'],
  ['every server is older than what this client has seen', '所有服务器的状态都比客户端见过的旧'],
  [
    'the machine does not know this operation, or the operation is too large',
    '状态机不认识这个操作，或者操作太大',
  ],
  ['no server answers', '没有服务器回答'],
  ['the server gave no answer in time', '服务器没有及时回答'],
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
    '跟随者还没有把领导者的历史写入磁盘，就说自己已经有了（ZOOKEEPER-4646）。',
  ],
  [
    'A follower writes down the new epoch before it has the history of that epoch (ZOOKEEPER-4643).',
    '跟随者还没有得到新纪元的历史，就先记下了新纪元（ZOOKEEPER-4643）。',
  ],
  [
    'A server acknowledges transactions that are in its memory, but not on its disk (ZOOKEEPER-4882).',
    '服务器确认了只在内存、不在磁盘上的事务（ZOOKEEPER-4882）。',
  ],
  [
    'The servers elect the one whose name comes last, and nobody looks at its history (ZAB paper, step l.1.2).',
    '服务器选出名字排在最后的一台，没有人检查它的历史（ZAB 论文，步骤 l.1.2）。',
  ],
  [
    'A follower removes one transaction more than its leader said (ZOOKEEPER-1156).',
    '跟随者比领导者的要求多删除了一个事务（ZOOKEEPER-1156）。',
  ],
  [
    'A follower commits a transaction once its own disk has it, although no majority has it (ZAB paper, step l.3.2).',
    '事务刚写入跟随者自己的磁盘，跟随者就提交了它，而多数派还没有这个事务（ZAB 论文，步骤 l.3.2）。',
  ],
  [
    'A follower goes on after the first part of a snapshot, and does not wait for the rest (ZOOKEEPER-3104).',
    '跟随者收到快照的第一部分就继续，不等其余部分（ZOOKEEPER-3104）。',
  ],
  [
    'A server applies transactions that are not committed, and keeps their effect when they are removed (ZOOKEEPER-5010).',
    '服务器应用了未提交的事务，事务删除后仍保留其结果（ZOOKEEPER-5010）。',
  ],
  [
    'A server removes surplus transactions from its memory, but not from its disk (ZOOKEEPER-2845).',
    '服务器只从内存中删除多余的事务，没有从磁盘上删除（ZOOKEEPER-2845）。',
  ],
  [
    'A follower has the snapshot of its leader in memory, but not on its disk (ZOOKEEPER-3642).',
    '跟随者把领导者的快照只放在内存里，没有写入磁盘（ZOOKEEPER-3642）。',
  ],
  [
    'A server with an empty disk gets only new transactions, although its leader has forgotten the old ones (ZOOKEEPER-4352).',
    '领导者已经不保留旧的事务，却只把新的事务发给磁盘为空的服务器（ZOOKEEPER-4352）。',
  ],
  [
    'A leader has forgotten what a late follower needs next, and sends only what comes after that (ZOOKEEPER-2418).',
    '领导者不再保留落后的跟随者接下来需要的事务，却跳过它们，只发送后面的（ZOOKEEPER-2418）。',
  ],
  [
    'A server that lost its disk helps to elect a leader as if it remembered everything (ZOOKEEPER-2325).',
    '丢失了磁盘数据的服务器参与选举领导者，好像什么都没有忘记（ZOOKEEPER-2325）。',
  ],
  [
    'A server answers a client that has seen newer data elsewhere (ZooKeeper guide, single system image).',
    '客户端在别处见过更新的数据，服务器仍然用旧数据回答它（ZooKeeper 指南，单一系统映像）。',
  ],
  [
    'A follower replaces its history by an older snapshot, and gets the rest only later (ZAB paper, step f.2.1).',
    '跟随者用一份更旧的快照替换自己的历史，其余事务稍后才收到（ZAB 论文，步骤 f.2.1）。',
  ],
  [
    'A client repeats a write that a restarted server refused, although that server took a copy of it before.',
    '服务器重启后拒绝了一次写入，客户端于是重试，但这台服务器在重启前已经接受过它的一个副本。',
  ],
  [
    'The numbers of an epoch run into the next epoch, which then has two leaders (ZOOKEEPER-1277).',
    '一个纪元的编号溢出到下一个纪元，下一个纪元就有了两个领导者（ZOOKEEPER-1277）。',
  ],
]

const verdicts: Phrases = [
  ['client order', '客户端顺序'],
  [
    '{client} saw transaction {zxid}, and then only {older}',
    '{client} 先看到事务 {zxid}，后来却只看到 {older}',
  ],
  ['In order for each client: {#n} answers', '每个客户端看到的顺序都正确：{n} 个回答'],
  ['primary integrity', '主服务器完整性'],
  [
    '{node} leads epoch {#epoch} without transaction {zxid}, which was delivered before',
    '{node} 领导纪元 {epoch}，却没有先前已交付的事务 {zxid}',
  ],
  ['one leader for each epoch', '每个纪元只有一个领导者'],
  ['{one} and {other} both led epoch {#epoch}', '{one} 和 {other} 都领导过纪元 {epoch}'],
  ['integrity', '完整性'],
  [
    '{node} had delivered {#n} transactions, and went back to {#less}',
    '{node} 已交付 {n} 个事务，却退回到 {less} 个',
  ],
  [
    '{node} delivered {zxid}, but epoch {#epoch} had no leader',
    '{node} 交付了 {zxid}，但纪元 {epoch} 没有领导者',
  ],
  ['local primary order', '局部主顺序'],
  ['global primary order', '全局主顺序'],
  [
    '{node} delivered transaction {zxid} after {before}',
    '{node} 在 {before} 之后交付了事务 {zxid}',
  ],
  ['equal states', '状态相同'],
  [
    '{node} has another state after {#n} transactions than others had',
    '{node} 在 {n} 个事务之后的状态与其他服务器不同',
  ],
  ['total order', '全序'],
  [
    '{node} delivered {zxid} as number {#n}, and others delivered {first}',
    '{node} 交付的第 {n} 个事务是 {zxid}，其他服务器交付的是 {first}',
  ],
]

/** What the lab says to people in Simplified Chinese. */
export const zh: AreaWords = {
  experiments: {
    ...running,
    'zab-broadcast': {
      title: '所有写入只有一个顺序',
      summary: '三台服务器选出领导者，由领导者把所有写入排成一个顺序。',
      steps: {
        looks: { text: '三台服务器刚刚启动，还没有领导者，所以每台都先投票给自己。' },
        votes: {
          text: '{voter} 收到更好的选票，就改投这一票。最好的候选者拥有最新的历史。这里的历史都是空的，所以名字排在最后的胜出。',
        },
        epoch: {
          text: '{leader} 得到了[多数|majority]（majority）的选票。它开始新的[纪元|epoch]（epoch），这样它的写入就不会与以前领导者的混淆。',
        },
        leads: {
          text: '多数服务器接受了这个纪元，并且与 {leader} 有相同的[历史|history]（history）。现在 {leader} 才可以接受写入。',
        },
        proposes: {
          text: 'c1 写入 x = 1。{leader} 给这次写入编号，并向其他服务器提议。',
          ask: '三台服务器中，有几台必须把这次写入存到磁盘？',
          answer: '三台中的两台就是多数。第三台可以很慢，也可以停机。',
        },
        commits: { text: '{leader} 收到了足够的确认。它提交这次写入，并告诉其他服务器。' },
        answers: {
          text: 'c1 得到了回答。每台服务器都按相同的顺序应用相同的写入，所以数据都相同。',
        },
      },
    },
    'zab-surplus': {
      title: '别人都没有的写入',
      summary: '领导者带着一次新的写入断网了。这次写入后来怎么样？',
      steps: {
        leads: { text: '{old} 领导三台服务器，c1 向它们写入。' },
        cut: {
          text: '{old} 刚刚提议了 c1 的又一次写入。这时 {old} 断网了，提议也丢了。',
          ask: '{old} 能提交这次写入吗？',
          choices: { yes: '能', no: '不能' },
          answer: '没有服务器确认这次写入，而三台中的一台不是[多数|majority]（majority）。',
        },
        stops: {
          text: '{old} 联系不到多数服务器，所以不再领导。没有人能告诉 c1 写入是否已经保存。',
        },
        new: {
          text: '另外两台服务器是多数。{leader} 领导下一个[纪元|epoch]（epoch），它从未见过这次写入。',
        },
        removes: {
          text: '网络恢复了。{old} 跟随 {leader}，并从自己的[历史|history]（history）中删除这次写入。没有客户端被告知这次写入已经保存。',
        },
      },
    },
    'zab-epoch-before-history': {
      title: '有新纪元，却没有它的历史',
      summary: '两条记录写入磁盘的顺序错了，已保存的写入因此丢失。ZooKeeper 有过这个错误。',
      steps: {
        leads: { text: '{old} 领导三台服务器，c1 写入 x = 1。' },
        away: { text: '{n1} 断网了。' },
        writes: {
          text: 'c2 写入 x = 2。{n2} 和 {old} 有这次写入，所以 c2 得知写入已保存。{n1} 没有它。',
        },
        crash: { text: '{old} 崩溃了，{n1} 又能联系到 {n2}。两台服务器都在寻找领导者。' },
        accepts: {
          text: '{n2} 成为领导者，{n1} 接受它的[纪元|epoch]（epoch）2。这次运行违反了一条规则：{n1} 还没有得到 {n2} 的[历史|history]（history），就记下自己属于纪元 2。',
        },
        left: {
          text: '{n1} 还没有得到历史，{n2} 就崩溃了。不久 {old} 恢复运行，它有两次写入。',
          ask: '现在应该由哪一台服务器领导？',
          answer: '应该由 {old} 领导，因为只有 {old} 有 x = 2 这次写入。',
        },
        wins: { text: '但是 {n1} 胜出。服务器先比较纪元，而 {n1} 声称自己属于更新的纪元。' },
        lost: { text: '{old} 必须跟随 {n1}，所以它删除 x = 2。' },
        reads: {
          text: 'c3 读取 x，得到旧的值 1。服务器必须先把历史写入磁盘，然后才记下纪元。',
        },
      },
    },
  },
  glossary: {
    majority: { word: '多数', text: '超过半数的有投票权的服务器。任意两个多数都有共同的服务器。' },
    epoch: { word: '纪元', text: '一个领导者的任期。每个新领导者的纪元都更大。' },
    history: { word: '历史', text: '一台服务器拥有的全部写入，按顺序排列。' },
    observer: { word: '观察者', text: '为客户端服务，但没有投票权的服务器。' },
    zxid: { word: '事务编号', text: '一次写入的编号：它的纪元，以及它在这个纪元中的位置。' },
  },
  phrases: [...stage, ...events, ...reasons, ...operations, ...rules, ...verdicts],
}
