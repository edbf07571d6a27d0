import type { queues as english } from '../en/queues.ts'

/** The same words in Chinese. */
export const queues: typeof english = {
  'lock-turns': {
    title: '一个接一个',
    summary: '三个程序需要同一把锁，队列保证公平。',
    steps: {
      start: {
        text: '三个售票处卖座位。每次售票先读出已经卖了多少座位，再写入加一后的数字。两次售票同时进行，就会卖出同一个座位。',
      },
      first: {
        text: '所以售票需要一把[锁|lock]（lock）。{n1} 最先请求，Redis 把歌剧的锁给了 {n1}。',
      },
      queue: { text: '{n2} 和 {n3} 也请求了。Redis 让它们排队。' },
      call: {
        text: '{n1} 卖出了座位，并释放了锁。Redis 现在通知一个程序。',
        ask: '通知哪一个？',
        answer: '{n2} 先到。没有谁需要反复询问。',
      },
      second: { text: '{n2} 得到锁，并读到已经卖出一个座位。' },
      third: { text: '现在 {n3} 得到锁。每次得到锁时，都会附带一个比以前更大的号码。' },
      end: { text: '三个客户端得到三个不同的座位。' },
    },
  },
  'lock-unfair': {
    title: '后来者先得',
    summary: '锁即使正确互斥，也可能让某个程序饥饿。',
    steps: {
      early: { text: '{n1} 持有[锁|lock]（lock），{n2} 开始等待。' },
      late: {
        text: '{n3} 来得更晚。这里破坏了一条规则：Redis 把每个新来的程序排在最前面。',
        ask: '下一个得到锁的是谁？',
        answer: '是 {n3}。没有队列的锁同样不公平：谁恰好在合适的时刻请求，谁就得到锁。',
      },
      served: { text: '{n3} 插到了 {n2} 前面。只要不断有新程序到来，就永远轮不到 {n2}。' },
      verdict: { text: '没有座位卖出两次。但锁承诺了顺序，却没有遵守。' },
    },
  },
  'lock-watchdog': {
    title: '看门狗也被阻塞',
    summary: '定时器不断延长锁，直到事件循环停住。',
    steps: {
      lock: {
        text: '{n1} 售票需要 1200 毫秒，而[锁|lock]（lock）的[生存时间|time to live]（time to live）只有 400 毫秒。',
      },
      extend: {
        text: '所以每过三分之一的时间，定时器就延长一次锁。这个定时器叫作看门狗（watchdog）。',
      },
      block: {
        text: '{n1} 持有锁已超过 400 毫秒。现在一段很长的计算阻塞了它的事件循环。',
        ask: '看门狗还会延长锁吗？',
        answer: '看门狗是同一个事件循环里的定时器，所以它也停住了。',
        choices: { yes: '会', no: '不会' },
      },
      next: { text: 'Redis 已有 400 毫秒没有收到消息，于是把锁给了 {n2}。' },
      lost: { text: '{n1} 继续运行。看门狗从时钟看出时间已到，不等 Redis 回答就放弃了锁。' },
      break: {
        text: '{n1} 现在知道锁已失去。它若仍然写入，会被[隔离令牌|fencing token]（fencing token）拦住。',
        ask: '破坏一条规则，让两个程序都认为自己持有锁。',
        answer: '程序必须自己计算锁的时间。',
      },
    },
  },
  'lock-holder-crashes': {
    title: '持有锁的程序崩溃',
    summary: '崩溃的程序无法释放锁，时间会释放它。',
    steps: {
      lock: { text: '{n1} 得到[锁|lock]（lock），正在卖一个座位。' },
      crash: {
        text: '{n1} 崩溃。再也没有谁能释放这把锁。',
        ask: '{n2} 什么时候能得到锁？',
        answer: '{n1} 沉默 400 毫秒后，Redis 会删除这把锁。',
        choices: { never: '永远不能', later: '过一会儿' },
      },
      over: {
        text: '这段时间叫作[生存时间|time to live]（time to live）。运行中的程序会不断延长它。现在时间到了，{n2} 得到锁。',
      },
      break: {
        text: '生存时间太长，崩溃后其他程序就要久等。太短，持有者还在工作，锁就到期了。',
        ask: '破坏一条规则，让某个程序永远等下去。',
        answer: '一个已经不在的程序挡住了所有其他程序。',
      },
    },
  },
}
