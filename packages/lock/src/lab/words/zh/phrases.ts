import type { Phrases } from '@lockstep/sim'

/** What the pictures mean, and what stands in them. */
const pictures: Phrases = [
  ['Distributed locks', '分布式锁'],
  ['token', '令牌'],
  ['token {#n}', '令牌 {n}'],
  [
    'box office that believes to have a lock, whose token gives the colour',
    '认为自己持有锁的售票处，颜色表示令牌',
  ],
  ['box office without a lock', '没有锁的售票处'],
  ['server of the locks, or the database', '锁的服务器或数据库'],
  ['request or answer of a client', '客户端的请求或回答'],
  ['question about a lock, or its answer', '关于锁的询问或回答'],
  ['call to the next one in the queue', '对队列中下一个程序的通知'],
  ['copy of the locks for a replica, or its answer', '给副本的锁数据，或副本的回答'],
  ['question to the database, or its answer', '对数据库的询问或回答'],
  ['message between the servers of ZooKeeper or Raft', 'ZooKeeper 或 Raft 服务器之间的消息'],
  ['leader', '领导者'],
  ['selling', '售票中'],
  ['waiting', '等待中'],
  ['idle', '空闲'],
  ['database', '数据库'],
  ['{#n} locked', '{n} 把锁被占用'],
  ['{#n} sold', '已售 {n}'],
  ['opera', '歌剧'],
  ['ballet', '芭蕾'],
  ['opera {#n}', '歌剧 {n}'],
  ['ballet {#n}', '芭蕾 {n}'],
  ['nobody has this lock', '没有谁持有这把锁'],
  ['has the lock', '持有锁'],
  ['waits for the lock', '等待锁'],
  ['the number of seats that are sold', '已经卖出的座位数'],
  ['the highest token so far; lower ones are refused', '目前最大的令牌；更小的会被拒绝'],
  ['the token with which this seat was sold', '卖出这个座位时使用的令牌'],
]

/** What participants do. */
const events: Phrases = [
  [
    '{node} has the lock of the {show}, with token {#token}',
    '{node} 得到 {show} 的锁，令牌为 {token}',
  ],
  [
    '{node} lost the lock of the {show} with token {#token}',
    '{node} 失去了令牌为 {token} 的 {show} 锁',
  ],
  [
    '{node} refused token {#token} for the {show}, because it knows token {#highest}',
    '{node} 拒绝了 {show} 的令牌 {token}，因为它已见过令牌 {highest}',
  ],
  ['{node} waits for the lock of the {show}', '{node} 等待 {show} 的锁'],
  ['{node} hears that the watched entry is gone', '{node} 得知所监听的节点已消失'],
  ['{node} has extended the lock of the {show}', '{node} 延长了 {show} 的锁'],
  ['{node} now leads the servers', '{node} 成为服务器的领导者'],
  ['{node} gets {what} from {peer}', '{node} 收到 {peer} 的{what}'],
  ['{node} sends {peer} {what}', '{node} 向 {peer} 发送{what}'],
  ['A timer of {node} ends', '{node} 的一个定时器到期'],
]

/** What messages bring. */
const messages: Phrases = [
  ['a request for a seat of the {show}', '{show} 座位请求'],
  ['seat {#n}', '{n} 号座位'],
  ['a refusal', '拒绝'],
  ['a request for the lock of the {show}', '{show} 锁的请求'],
  ['an extension of the lock of the {show}', '延长 {show} 锁的请求'],
  ['a release of the lock of the {show}', '释放 {show} 锁的请求'],
  ['the return of its vote for the lock of the {show}', '退还 {show} 锁的选票'],
  ['the lock with token {#n}', '令牌为 {n} 的锁'],
  ['the answer that the lock is taken', '“锁已被占用”的回答'],
  ['the answer that the lock was its own', '“锁属于它”的回答'],
  ['the answer that the lock is not its own', '“锁不属于它”的回答'],
  ['a request for a call when the lock is free', '“锁空闲时请通知”的请求'],
  ['the promise of a call', '“会通知”的承诺'],
  ['a call that the lock is free', '“锁已空闲”的通知'],
  ['a question whether the replica has the lock', '“副本是否有这把锁”的询问'],
  ['the answer that the replica has the lock', '“副本有这把锁”的回答'],
  ['a copy of its locks', '锁的副本数据'],
  ['the answer that the copy is there', '“副本数据已收到”的回答'],
  [
    'a question how many seats of the {show} are sold, with token {#token}',
    '“{show} 卖出多少座位”的询问，令牌为 {token}',
  ],
  ['the sale of seat {#n}, with token {#token}', '{n} 号座位的售出记录，令牌为 {token}'],
  ['the answer that {#n} seats are sold', '“已卖出 {n} 个座位”的回答'],
  ['the answer that the sale is saved', '“售出记录已保存”的回答'],
  ['the answer that its token is too old', '“令牌太旧”的回答'],
  ['a request for a session', '建立会话的请求'],
  ['a sign of life', '心跳'],
  ['a new entry for the queue', '队列的新节点'],
  ['a question who stands in the queue', '“队列中有谁”的询问'],
  ['a request for a queue', '建立队列的请求'],
  ['a request for a call when an entry is gone', '“节点消失时请通知”的请求'],
  ['the removal of its entry', '删除自己节点的请求'],
  ['a request', '请求'],
  ['an answer', '回答'],
  ['news of the watched entry', '所监听节点的消息'],
  ['a consensus message', '共识消息'],
  ['a call that the entry is gone', '“节点已消失”的通知'],
]

/** Rules that are broken on purpose. */
const flaws: Phrases = [
  [
    'A program has no watchdog that looks at the clock. It uses its lock until Redis says that the lock is lost.',
    '程序没有查看时钟的看门狗。它一直使用锁，直到 Redis 说锁已失去。',
  ],
  [
    'An extension writes the lock without a look at its holder, like a plain SET. So a late one takes the lock from the next holder.',
    '延长时不看持有者就写入锁，就像直接使用 SET。所以迟到的延长会夺走下一个持有者的锁。',
  ],
  [
    'The program that came last is served first, so others can wait for ever.',
    '最后到来的程序最先得到锁，所以其他程序可能永远等待。',
  ],
  [
    'All programs in ZooKeeper watch the entry of the holder, so each release wakes them all.',
    'ZooKeeper 中所有程序都监听持有者的节点，所以每次释放都会唤醒它们全部。',
  ],
  [
    'The database does not compare tokens, so a program writes after its lock is over.',
    '数据库不比较令牌，所以程序在锁到期后仍能写入。',
  ],
  [
    'The database does not remember the tokens of reads, so an old write can follow a new read.',
    '数据库不记住读取时的令牌，所以新的读取之后还能有旧的写入。',
  ],
  [
    'A release deletes the lock without a look at its holder, like a plain DEL.',
    '释放时不看持有者就删除锁，就像直接使用 DEL。',
  ],
  [
    'A program counts the time of its lock from the answer, although Redis has counted since the question.',
    '程序从收到回答时开始计算锁的时间，而 Redis 从收到请求时就开始计算。',
  ],
  [
    'A program uses its lock for its whole time, although its clock can be slower than that of Redis.',
    '程序把锁用满全部时间，而它的时钟可能比 Redis 的时钟慢。',
  ],
  [
    'A lock has no time to live, so nobody gets the lock of a program that crashed.',
    '锁没有生存时间，所以程序崩溃后，没有谁能得到它的锁。',
  ],
  [
    'A program that crashed while it waited keeps its place in the queue, and blocks all others.',
    '等待时崩溃的程序仍占着队列中的位置，挡住所有其他程序。',
  ],
  [
    'Tokens are counted from 1 again whenever nobody holds the lock or waits for it.',
    '每当没有谁持有或等待锁，令牌又从 1 开始计数。',
  ],
  [
    'A holder is known by the name of its program and a counter. After a restart, the program takes the queue entry of its previous incarnation for its own.',
    '持有者只靠程序名和一个计数器来标识。程序重启后，把重启前留在队列里的条目当成了自己的。',
  ],
  [
    'A holder is known by the name of its program and a counter. Two programs with the same name both get the lock.',
    '持有者只靠程序名和一个计数器来标识。两个同名的程序会同时得到锁。',
  ],
  [
    'Redis grants a lock before its disk has it, as with its usual settings, and forgets the lock in a crash.',
    'Redis 在磁盘保存之前就给出锁（它的常用设置也是这样），崩溃后就忘记了锁。',
  ],
  [
    'A Redis of Redlock that has lost its data gives locks at once, although a lock that it forgot may still be held.',
    'Redlock 的 Redis 丢失数据后马上又给出锁，而它忘记的锁可能仍被持有。',
  ],
]

/** What judges say, and why a client got no seat. */
const verdicts: Phrases = [
  ['exclusion', '互斥'],
  ['order of tokens', '令牌顺序'],
  ['fairness', '公平性'],
  ['no herd', '无羊群效应'],
  [
    '{one} got the lock of {show} before {other}, which has waited for longer',
    '{one} 先得到了 {show} 的锁，而 {other} 等得更久',
  ],
  ['One release woke both {one} and {other}', '一次释放同时唤醒了 {one} 和 {other}'],
  ['one holder', '唯一持有者'],
  ['Seat {#n} of the {show} was sold twice', '{show} 的 {n} 号座位卖出了两次'],
  ['Exclusive: {#n} seats, each sold once', '互斥：{n} 个座位，每个只卖出一次'],
  ['A later sale of the {show} has a token that is not higher', '{show} 较晚的售票没有更大的令牌'],
  ['In order: the tokens of {#n} sales', '顺序正确：{n} 次售票的令牌'],
  [
    '{one} and {other} both believe that they have the lock of {show}',
    '{one} 和 {other} 都认为自己持有 {show} 的锁',
  ],
  ['others had the lock for too long', '别的程序占用锁的时间太长'],
  ['the server of the locks did not answer in time', '锁的服务器没有及时回答'],
  ['the lock was lost', '锁已经失去'],
  ['the database did not answer in time', '数据库没有及时回答'],
  ['the database refused an old token', '数据库拒绝了旧令牌'],
  ['there is no node {node}', '没有节点 {node}'],
  ['no answer', '没有回答'],
]

/** What people type and read in the console. The commands stay English. */
const console: Phrases = [
  ['book {show} at {node}', 'book {show}（{node}）'],
  ['book {show} at {node} → seat {#n}', 'book {show}（{node}） → {n} 号座位'],
  [
    'expected: book opera|ballet NODE, such as book opera n1',
    '应输入：book opera|ballet NODE，例如 book opera n1',
  ],
  ['there is no node {node}; ask one of: {nodes}', '没有节点 {node}；请选择：{nodes}'],
]

/** Everything that the code of the lab says. */
export const phrases: Phrases = [
  ...pictures,
  ...events,
  ...messages,
  ...flaws,
  ...verdicts,
  ...console,
]
