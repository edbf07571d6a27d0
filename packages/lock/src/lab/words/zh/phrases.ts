import type { Phrases } from '@lockstep/sim'

/** The legend, and what stands in the ring. */
const pictures: Phrases = [
  ['Distributed locks', '分布式锁'],
  ['token', '令牌'],
  ['token {#n}', '令牌 {n}'],
  ['application that believes it holds a lock', '自认为持有锁的应用'],
  ['application without a lock', '未持有锁的应用'],
  ['lock server or database', '锁服务器或数据库'],
  ["a client's request or its response", '客户端的请求或响应'],
  ['lock request or its response', '加锁请求或响应'],
  ['message between the servers of ZooKeeper or Raft', 'ZooKeeper 或 Raft 服务器之间的消息'],
  ['notification of the next waiter', '对下一个等待者的通知'],
  ['replication or its acknowledgement', '主从复制或确认'],
  ['database request or its response', '数据库请求或响应'],
  ['leader', 'Leader'],
  ['selling', '售票中'],
  ['waiting', '等待中'],
  ['idle', '空闲'],
  ['database', '数据库'],
  ['{#n} sold', '已售 {n}'],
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

/** The names of the checks, and why a client got no seat. */
const verdicts: Phrases = [
  ['exclusion', '互斥'],
  ['order of tokens', '令牌顺序'],
  ['fairness', '公平性'],
  ['no herd', '无惊群效应'],
  ['one holder', '唯一持有者'],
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
  [
    'expected: book opera|ballet NODE, such as book opera n1',
    '应输入：book opera|ballet NODE，例如 book opera n1',
  ],
  ['there is no node {node}; ask one of: {nodes}', '没有节点 {node}；请选择：{nodes}'],
]

/** Everything that the code of the lab says. */
export const phrases: Phrases = [...pictures, ...flaws, ...verdicts, ...console]
