import type { AreaWords } from '@lockstep/sim'

/** A replica takes over from its Redis. */
export const failover: AreaWords['experiments'] = {
  'lock-failover': {
    title: '主从切换：哨兵提升的从节点上没有锁',
    summary: '锁还没有复制到从节点，主节点就崩溃了。',
    steps: {
      start: {
        text: '主节点把数据异步复制给[从节点|replica]，这里的链路比较慢。主节点故障时，[哨兵|Sentinel]会提升从节点。',
      },
      lock: { text: '{n1} 获得[锁|lock]。主节点立即响应，复制的数据还在途中。' },
      crash: { text: '数据还没到达从节点，主节点就崩溃了。' },
      over: {
        text: '这次运行模拟哨兵的切换：主节点的地址上，现在是从节点的数据。',
        ask: '在新的主节点看来，谁持有锁？',
        answer: '从节点的数据里还没有这把锁。',
        choices: { nobody: '没有人' },
      },
      second: { text: '于是 {n2} 获得了锁，而 {n1} 也仍然持有它。' },
      verdict: {
        text: '保护座位的只剩下 [fencing token]。试着改变崩溃时刻，或者让持有者等待从节点。',
      },
    },
    knobs: {
      crash: { label: '崩溃时刻', unit: 'ms' },
      wait: { label: '用 `WAIT` 等待从节点', choices: ['关', '开'] },
    },
    remember: [
      'Redis 的主从复制是异步的。',
      '主从切换可能丢掉已经授予的锁。',
      '哨兵保证的是可用性，而不是互斥。',
    ],
    elsewhere: ['Redis：哨兵和 Redis Cluster 都是这样切换的'],
    topics: [
      {
        name: '主从切换',
        also: ['主从', '主从复制', '故障转移', '异步复制', '锁丢失'],
        step: 'over',
        isOnMap: true,
      },
      { name: '哨兵', also: ['哨兵模式', 'Sentinel'] },
    ],
  },
  'lock-failover-waits': {
    title: 'WAIT：复制完成后才使用锁',
    summary: '从节点也有了这把锁，加锁才算成功。',
    steps: {
      wait: {
        text: '主节点已授予[锁|lock]，但 {n1} 暂不使用。`WAIT` 要等[从节点|replica]收到后才返回。',
      },
      crash: { text: '主节点先崩溃了。{n1} 收不到响应，也就不算持有锁。' },
      second: { text: '新的主节点把锁授予 {n2}，从节点也已确认。' },
      end: { text: '持有者只有 {n2}。代价是每次加锁都多一次到从节点的往返。' },
    },
    knobs: {
      crash: { label: '崩溃时刻', unit: 'ms' },
      wait: { label: '用 `WAIT` 等待从节点', choices: ['关', '开'] },
    },
    remember: [
      '`WAIT` 会阻塞到足够多的从节点收到写入。',
      '必须等待所有可能被提升的从节点。',
      '从节点不可用时，谁也加不了锁。',
    ],
    elsewhere: ['Redis：`WAIT numreplicas timeout`'],
    topics: [{ name: 'Redis WAIT', also: ['同步复制'] }],
  },
}
