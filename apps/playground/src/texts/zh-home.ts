import type { home } from './home.ts'

const endings = { unknown: '。', kept: '，没有丢失写入。', lost: '，但丢失了已确认的写入。' }

/** The Chinese UI strings of the first page's cluster and its three ways in. */
export const homeZh: typeof home = {
  title: '运行它，破坏它，弄懂它。',
  lead: '共识、锁、事务、ID、Spring 与设计模式，运行的都是真实代码。',
  invitation: (slowdown) =>
    `这个 Raft 集群正在模拟器里以 1/${slowdown} 的速度运行。点一下 Leader，让它崩溃。`,
  see: '逐步观看一次选举',
  break: '破坏一条规则，看写入如何丢失',
  cluster: '正在运行的 Raft 集群',
  crash: (node) => `让 ${node} 崩溃`,
  roles: { leader: 'Leader', follower: 'Follower', candidate: 'Candidate', down: '已崩溃' },
  stories: {
    starting: '集群正在启动…',
    steady: (leader, term) => `${leader} 是任期 ${term} 的 Leader，正在复制客户端的写入。`,
    noMajority: (up, all) => `${all} 个节点中有 ${up} 个存活，不足多数派，写入只能等待。`,
    leaderless: (crashed) => `${crashed} 崩溃了。选出 Leader 之前，写入只能等待。`,
    stillLeads: (crashed, leader, writes) =>
      `${crashed} 崩溃了。多数派仍然存活，${leader} 继续担任 Leader${endings[writes]}`,
    elected: (crashed, leader, afterMs, writes) =>
      `${crashed} 崩溃了。${leader} 在 ${afterMs} 毫秒后当选${endings[writes]}`,
  },
  experiment: {
    title: '做实验',
    text: '自己搭一个系统，注入故障，看图表和结论。',
    shop: '秒杀商店：把 ID、锁和事务连在一起',
    create: '新建实验',
    live: '启动真实集群',
  },
  learn: {
    title: '学课程',
    text: (lessons) => `${lessons} 节课，从设计原则到秒杀系统，附 Java 代码和面试题。`,
    review: (missed) => `复习 ${missed} 道错题`,
  },
  write: {
    title: '动手写',
    text: '实现一条规则或一个完整的协议，模拟器帮你找 bug。',
    all: '全部挑战',
    counted: (challenges) => `全部 ${challenges} 个挑战`,
  },
}
