import type { ExperimentWords } from '@lockstep/sim'

/** What the experiments about a running ensemble say in Simplified Chinese. */
export const running: Readonly<Record<string, ExperimentWords>> = {
  'zab-recovery': {
    title: '没有领导者的片刻',
    summary: '领导者崩溃了。这时写入的客户端会怎么样？',
    steps: {
      leads: { text: '{old} 领导三台服务器，c1 写入 x = 1。' },
      crash: { text: '{old} 崩溃了。另外两台服务器还不知道。' },
      notices: {
        text: '{first} 已有 300 毫秒没有收到领导者的消息。它不再等待，开始寻找新的领导者。',
      },
      asks: {
        text: 'c1 正要写入 x = 2。',
        ask: '这两台服务器能马上接受这次写入吗？',
        choices: { yes: '能', no: '不能' },
        answer: '只有领导者能给写入排序。没有领导者时，每台服务器都会拒绝，c1 就再次请求。',
      },
      new: {
        text: '{leader} 领导下一个[纪元|epoch]（epoch）。在此之前，它确认了[多数|majority]（majority）服务器有相同的[历史|history]（history）。',
      },
      answers: { text: 'c1 的写入已经保存。c1 等了一会儿，但没有丢失任何数据。' },
    },
  },
  'zab-crash-in-broadcast': {
    title: '领导者在广播途中崩溃',
    summary: '只有一个跟随者有最后一次写入。领导者崩溃后，这次写入还在吗？',
    steps: {
      cut: { text: '{n3} 领导三台服务器。从现在起，它发给 {n2} 的消息都会丢失。' },
      saved: {
        text: 'c1 写入 x = 2。{n3} 和 {n1} 构成[多数|majority]（majority），所以 c1 得知写入已经保存。',
      },
      crash: {
        text: '{n2} 还没有收到这次写入，{n3} 就崩溃了。',
        ask: '接下来必须由哪一台服务器领导？',
        answer: '只有 {n1} 有这次写入。[事务编号|zxid]（zxid）最大的服务器赢得选举。',
      },
      new: { text: '{n1} 领导下一个[纪元|epoch]（epoch）。在此之前，它把缺少的写入发给了 {n2}。' },
      reads: { text: 'c2 读到 x = 2。已提交的写入会到达每台服务器，即使原来的领导者不在了。' },
    },
  },
  'zab-surplus-and-gap': {
    title: '多了一次写入，又少了一次',
    summary: '旧的领导者回来了。它的历史有两处错误。',
    steps: {
      cut: { text: 'n3 是领导者。它刚刚提议 x = 2，网络就断了。' },
      new: { text: '另外两台服务器从未见过这次写入。现在由 {leader} 领导它们。' },
      writes: {
        text: 'c2 写入 x = 3。现在 n3 多了一次 {leader} 没有的写入，又少了一次 {leader} 已有的写入。',
        ask: 'n3 很快就会回来。它必须先做什么？',
        choices: { remove: '删除 x = 2', add: '加上 x = 3' },
        answer: '每台服务器的写入顺序都相同，所以必须先删除错误的写入。',
      },
      removes: {
        text: 'n3 回来了。{leader} 让它删除 x = 1 之后的全部写入。ZooKeeper 称之为回滚同步（TRUNC）。',
      },
      adds: {
        text: '{leader} 也发来了缺少的写入。ZooKeeper 称之为差异化同步（DIFF）。所有服务器又有了相同的[历史|history]（history）。',
      },
    },
  },
  'zab-away': {
    title: '短暂离开与长时间离开',
    summary: '一台服务器先错过两次写入，后来又错过六次。它用不同的方式补上。',
    steps: {
      leads: { text: '{leader} 领导三台服务器，c1 向它们写入。' },
      short: {
        text: 'n2 断网了。两台服务器就是[多数|majority]（majority），所以 c1 又写入了两次。',
      },
      diff: {
        text: 'n2 回来了。{leader} 还保留着这两次写入，所以只发送它们。ZooKeeper 称之为差异化同步（DIFF）。',
      },
      long: { text: 'n2 再次断网。这一次 c1 写入了六次。' },
      forgets: {
        text: '{leader} 把全部状态存到磁盘，不再保留旧的写入。否则它的[历史|history]（history）会无限增长。',
        ask: 'n2 回来后会得到什么？',
        choices: { writes: '这六次写入', state: '全部状态' },
        answer: 'n2 缺少的第一次写入，{leader} 已经不再保留。',
      },
      snap: {
        text: 'n2 得到了 {leader} 的全部状态。ZooKeeper 称之为全量同步（SNAP）。数据很多时，它比差异化同步代价更高。',
      },
    },
  },
  'zab-paused-leader': {
    title: '停顿的领导者',
    summary: '垃圾回收让领导者停顿了一秒。之后它仍然以为自己是领导者。',
    steps: {
      leads: { text: '{old} 领导三台服务器，c1 写入 x = 1。' },
      pause: { text: '{old} 停住了。长时间的垃圾回收就会这样。{old} 自己并不知道。' },
      new: {
        text: '其他服务器收不到 {old} 的消息。{leader} 领导下一个[纪元|epoch]（epoch）。',
      },
      writes: { text: 'c2 写入 x = 2。{old} 不知道这次写入。' },
      wakes: {
        text: '{old} 继续运行，仍然以为自己是领导者。',
        ask: '{old} 现在能提交写入吗？',
        choices: { yes: '能', no: '不能' },
        answer:
          '它需要[多数|majority]（majority）服务器的确认。但是其他服务器已经接受了更新的纪元，不再理会旧的纪元。',
      },
      stops: { text: '{old} 联系不到[多数|majority]服务器，所以不再领导。' },
      follows: { text: '{old} 跟随 {leader}，现在也有了 x = 2。' },
    },
  },
  'zab-slow-follower': {
    title: '慢磁盘',
    summary: '三台服务器中，有一台的磁盘很慢。客户端什么时候会察觉？',
    steps: {
      slow: { text: '现在 n1 的磁盘每次写入要多用 150 毫秒。' },
      quick: {
        text: 'c1 在 42 毫秒后得到回答。另外两台服务器就是[多数|majority]（majority），所以不必等待 n1。',
      },
      crash: {
        text: 'n2 崩溃了。现在领导者和 n1 组成[多数|majority]。',
        ask: '下一次写入会怎么样？',
        choices: { quick: '和刚才一样快', slow: '变慢', never: '无法写入' },
        answer: '现在领导者需要 n1 的磁盘。',
      },
      waits: {
        text: 'c1 等了 n1 的磁盘。只有在其他服务器需要它时，慢的服务器才会拖慢写入。',
      },
    },
  },
  'zab-observer': {
    title: '没有投票权的服务器',
    summary: '观察者为客户端服务，写入不必等待它。其他服务器崩溃时，它有帮助吗？',
    steps: {
      leads: { text: '{leader} 是领导者。n1、n2 和 n3 有投票权，n4 没有。' },
      joins: {
        text: 'n4 与其他服务器有相同的数据。它是[观察者|observer]（observer）：回答读取，转交写入。',
      },
      informs: {
        text: 'c1 写入了 x = 1。提交之后 n4 才得知这次写入，所以增加观察者不会拖慢写入。',
      },
      crash: {
        text: 'n1 和 n2 崩溃了。{leader} 和 n4 还在运行。',
        ask: '{leader} 能和 n4 一起继续吗？',
        choices: { yes: '能', no: '不能' },
        answer: '只有选票才算数。{leader} 只有三票中的一票。',
      },
      stops: { text: '{leader} 不再领导。没有领导者，n4 就不能提供服务。' },
      again: { text: 'n1 回来了。{next} 得到三票中的两票，再次成为领导者。' },
    },
  },
  'zab-rollover': {
    title: '编号用完的时候',
    summary: '每次写入都有一个由两部分组成的编号。最后一个编号之后是什么？',
    steps: {
      leads: { text: '{old} 领导[纪元|epoch]（epoch）1。' },
      first: {
        text: '第一次写入的编号是 1:1，意思是纪元 1 的第 1 次写入。ZooKeeper 称之为[事务编号|zxid]（zxid）。',
      },
      full: {
        text: '在 ZooKeeper 中，一个纪元可以有四十亿次写入。这里只能有三次，而 c1 还要写第四次。',
        ask: '这次写入会得到哪个编号？',
        choices: { '1:4': '1:4', '2:1': '2:1', '2:4': '2:4' },
        answer: '纪元 1 满了，所以 {old} 提议纪元 2。新的纪元从第 1 次写入开始。',
      },
      new: {
        text: '{leader} 领导纪元 2。ZooKeeper 此时会重新选举，这里的领导者则保留原有的跟随者。',
      },
      'goes-on': { text: '第四次写入的编号是 2:1。c1 没有察觉任何变化。' },
    },
  },
}
