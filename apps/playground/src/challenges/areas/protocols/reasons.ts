import type { Bilingual } from '../../card.ts'

/** Explanations of the fixed scenarios. Each holds regardless of the submission's bug. */
export const situations = {
  powerLoss: {
    en: 'In this run a sync is slow and a crash comes before it ends, so whatever was sent or answered meanwhile is not on disk',
    zh: '在这次运行中，刷盘很慢，还没完成节点就崩溃了，所以这期间发出或响应的内容并不在磁盘上',
  },
  retryBeforeSync: {
    en: 'In this run a request is repeated while its first copy still waits for the disk, and then the node crashes',
    zh: '在这次运行中，第一个请求还在等待刷盘时，重复的请求就到了，随后节点崩溃',
  },
  torn: {
    en: 'In this run a crash falls between two writes, so values that belong together must be in one durable value',
    zh: '在这次运行中，崩溃发生在两次写入之间，所以必须保持一致的数据要放在同一个持久值里',
  },
  restart: {
    en: 'In this run nodes restart, and remember only what they have on disk',
    zh: '在这次运行中，节点会重启，重启后只记得磁盘上的内容',
  },
  overtaken: {
    en: 'In this run old messages are delayed, and arrive after newer ones',
    zh: '在这次运行中，旧消息被延迟，比新消息更晚到达',
  },
  halfWritten: {
    en: 'In this run a write reaches only one node, so a read may return it only once a majority has it on disk',
    zh: '在这次运行中，一次写入只到达了一个节点；只有等多数派把它写入磁盘之后，读操作才能返回它',
  },
  sameTimestamp: {
    en: 'In this run two writes learn the same highest timestamp, and the nodes get them in different orders',
    zh: '在这次运行中，两次写入得知了同一个最大时间戳，而各节点收到它们的顺序不同',
  },
  duringSync: {
    en: 'In this run two requests reach a node while it waits for a sync, so what it checked before an await may be out of date after it',
    zh: '在这次运行中，节点等待刷盘时收到了两个请求，所以它在 await 之前检查过的条件，之后可能已经不成立',
  },
  sameNode: {
    en: 'In this run one node handles two requests at the same time',
    zh: '在这次运行中，同一个节点同时处理两个请求',
  },
  forgottenAttempt: {
    en: 'In this run a node crashes in the middle of an attempt, and then makes another one, which needs a number of its own',
    zh: '在这次运行中，节点在一次尝试的中途崩溃，随后又发起新的尝试，而新的尝试必须使用不同的编号',
  },
  leftOver: {
    en: 'In this run a minority keeps the value of a failed attempt, while the others choose another one with a higher ballot',
    zh: '在这次运行中，少数接受者留着某次失败尝试的值，而其他接受者用更大的编号选定了另一个值',
  },
  longPartition: {
    en: 'In this run a partition lasts for twelve seconds, longer than a limited number of retries',
    zh: '在这次运行中，网络分区持续了十二秒，有限次数的重试撑不了这么久',
  },
  minority: {
    en: 'In this run two of five nodes are cut off for a long time, and must not answer by themselves',
    zh: '在这次运行中，五个节点中的两个被长时间隔离，它们不能自行给出结果',
  },
  threeAttempts: {
    en: 'In this run three attempts leave A, B and A on three acceptors, and a value is chosen only once a majority has it under one ballot',
    zh: '在这次运行中，三次尝试在三个接受者上分别留下了 A、B、A；只有多数派以同一个编号接受了某个值，它才算被选定',
  },
  longBallots: {
    en: 'In this run several attempts fail first, so ballots with different numbers of digits meet',
    zh: '在这次运行中，先有多次尝试失败，于是位数不同的提案编号会相遇',
  },
  outbid: {
    en: 'In this run a proposer is outbid again and again, and may answer only once it knows the chosen value',
    zh: '在这次运行中，一个提议者一再被更大的编号抢先；只有得知被选定的值之后，它才能响应',
  },
  lateAccept: {
    en: 'In this run an acceptor misses a Prepare, accepts that higher ballot, and then gets an Accept with a lower one',
    zh: '在这次运行中，一个接受者错过了 Prepare，直接接受了编号更大的提案，随后又收到编号更小的 Accept',
  },
} as const satisfies Record<string, Bilingual>
