import type { experiments as english, glossary as englishGlossary } from './coordinators-en.ts'

/** The same words in Chinese. */
export const glossary: typeof englishGlossary = {
  lease: { word: '租约', text: '在一小段时间内担任协调者的权利。持有者必须不断续约。' },
}

/** The same words in Chinese. */
export const experiments: typeof english = {
  'tx-four-modes': {
    title: '四种模式并排比较',
    summary: '同一笔订单分别用 XA、AT、TCC 和 Saga 执行。锁住了什么？锁了多久？',
    steps: {
      start: {
        text: '四个程序收到同样的订单：从 {east} 向 {west} 转 10。{n1} 用 XA，{n2} 用 AT，{n3} 用 TCC，{n4} 用 Saga。每种模式有自己的账户。',
      },
      first: {
        text: 'XA 和 AT 都[锁住|lock]（lock）了 {east} 的账户。TCC 预留了 10，其余的 90 仍然可用。Saga 已经把钱取走了。',
      },
      waiting: {
        text: '所有程序停顿 150 毫秒。XA 继续持有锁。AT 已经提交，只保留[全局锁|global lock]（global lock）。',
        ask: '在哪些模式下，第二个事务现在可以从这个账户取钱？',
        answer: 'TCC 只扣住那 10，Saga 什么也不扣住。两种锁都会挡住别的事务。',
        choices: { all: '四种都可以', three: 'AT、TCC 和 Saga', two: 'TCC 和 Saga' },
      },
      decision: { text: '程序继续运行，其中三个决定提交。Saga 已经没有事要做了。' },
      times: {
        text: '在 {east}，XA 把这一行锁了 245 毫秒。AT 锁了 80 毫秒，之后又持有全局锁 165 毫秒。TCC 把 10 预留了 245 毫秒。',
      },
      price: {
        text: '四次转账都是完整的。锁得短是有代价的：只有 XA 会隐藏所有还可能被撤销的内容。',
      },
    },
  },
  'tx-raft-failover': {
    title: '另一个协调者接手',
    summary: '协调者在提交途中崩溃。它的日志在 Raft 里，所以不必等它回来。',
    steps: {
      start: {
        text: '程序不在自己的磁盘上写日志。{r1}、{r2} 和 {r3} 用 Raft 为两个程序保存同一份决定日志。',
      },
      lease: {
        text: '{n1} 取得[租约|lease]（lease），成为[协调者|coordinator]（coordinator）。{n2} 待命，并观察租约。',
      },
      promise: {
        text: '{c1} 想转 10。两家银行都做出[承诺|promise]（promise），所以 {n1} 会把决定写入共享的日志。',
      },
      crash: {
        text: '日志里已经有了决定，但还没有银行得知。这时 {n1} 崩溃了，{r1} 也崩溃了。',
        ask: '这次转账会怎样？',
        answer: '{r2} 和 {r3} 构成多数派，并且保存着决定。下一个协调者会从那里读到它。',
        choices: { commit: '提交', rollback: '回滚', wait: '等待 {n1}' },
      },
      takeover: { text: '没有人续约，于是 {n2} 取得租约。从现在起，日志会拒绝 {n1} 的任何决定。' },
      whole: { text: '{n2} 找到了决定，通知两家银行提交。' },
      again: { text: '{n1} 还没有回来，{c2} 已经可以从同一个账户转钱了。' },
    },
  },
}
