import type { sessions as english } from '../en/sessions.ts'

/** The same words in Chinese. */
export const sessions: typeof english = {
  'lock-zookeeper': {
    title: '每个程序只监听前一个',
    summary: 'ZooKeeper 维护队列，每次释放只唤醒一个程序。',
    steps: {
      start: {
        text: '这里由三台 ZooKeeper 服务器保存[锁|lock]（lock）。想要锁的程序，都在队列末尾添加一个节点。',
      },
      first: { text: '{n1} 的节点排在第一，所以 {n1} 得到锁。' },
      second: {
        text: '{n2} 排第二。它请 ZooKeeper [监听|watch]（watch）{n1} 的节点，然后等待。',
      },
      third: { text: '{n3} 排第三。它只监听 {n2} 的节点。' },
      call: {
        text: '{n1} 卖出了座位，并删除自己的节点。',
        ask: 'ZooKeeper 会通知几个程序？',
        answer:
          '只有 {n2} 监听了这个节点。如果所有程序都监听第一个节点，每次释放都会唤醒它们全部。这叫作羊群效应（herd）。',
      },
      next: { text: '现在 {n2} 的节点排在第一。{n3} 没有收到通知，也不需要做任何事。' },
      end: { text: '三个客户端得到三个不同的座位。' },
    },
  },
  'lock-herd': {
    title: '一次释放惊动羊群',
    summary: '所有程序都监听持有者，除了一个，其余都白白醒来。',
    steps: {
      queue: {
        text: '{n2} 和 {n3} 在等待。这里破坏了一条规则：它们都[监听|watch]（watch）{n1} 的节点。',
      },
      call: {
        text: '{n1} 卖出了座位，并删除自己的节点。',
        ask: 'ZooKeeper 会通知几个程序？',
        answer: '两个都通知，尽管只有 {n2} 能得到[锁|lock]（lock）。',
      },
      woken: { text: '{n3} 白白醒来。它必须重新读取队列，再设置新的监听。' },
      verdict: { text: '如果有一千个程序，每次释放就会引起一千次通知和一千次读取。' },
    },
  },
  'lock-session': {
    title: '会话结束',
    summary: 'ZooKeeper 听不到锁的持有者，于是下一个程序得到锁。',
    steps: {
      lock: {
        text: '{n1} 得到[锁|lock]（lock），正在卖一个座位。它在 ZooKeeper 中的节点属于它的[会话|session]（session）。',
      },
      silence: {
        text: '{n2} 在等待。{n1} 和 ZooKeeper 之间的网络很快会断开，但 {n1} 仍能访问数据库。',
        ask: '哪个程序最先知道 {n1} 的锁已经结束？',
        answer: '{n1} 从最后一次得到回答的请求开始计时。它比 ZooKeeper 稍早停止。',
      },
      lost: { text: '{n1} 根据自己的时钟知道，锁已经失去。' },
      next: { text: 'ZooKeeper 结束了会话，并删除了 {n1} 的节点。{n2} 得到锁。' },
      refused: {
        text: '{n1} 没有停止售票，现在才写入。数据库已见过 {n2} 更大的[隔离令牌|fencing token]（fencing token），于是拒绝。',
      },
      end: { text: '没有座位卖出两次。' },
    },
  },
}
