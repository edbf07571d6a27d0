import type { elections as english } from '../en/elections.ts'

/** The words of the experiments with elections and leaders, in Simplified Chinese. */
export const elections: typeof english = {
  'raft-election': {
    title: '第一次选举',
    summary: '还没有领导者。一个节点先请求投票，多数节点同意。',
    steps: {
      start: {
        text: '五个节点保存同一份数据的副本，但还没有领导者。每个节点随机等待一段时间，深色圆弧表示还剩多少时间。',
        ask: '哪个节点会最先请求投票？',
        answer: '{candidate} 的圆弧最短。',
      },
      asks: {
        text: '{candidate} 的计时最先结束，于是它开始新一轮投票：[任期|term]（term）{candidate.term}。它先投自己一票，再请其他节点投票。',
        ask: '{candidate} 需要几票？',
        answer: '三票超过了五个节点的一半。这就是[多数|majority]（majority）。',
      },
      leads: {
        text: '每个节点在一个任期内只有一票。五个节点中有三个投给了 {leader}，所以它是任期 {leader.term} 的[领导者|leader]（leader）。',
        ask: '另一个节点还能在同一个任期内当选吗？',
        choices: { yes: '能', no: '不能' },
        answer: '五票已经用掉三票，其他节点不可能再得到三票。所以一个任期不会有两个领导者。',
      },
      writes: {
        text: '客户端写入 x = 1。{leader} 把这次写入追加到自己的[日志|log]（log）末尾，并发给其他节点。',
      },
      commits: {
        text: '五个节点中有三个已经把它写到磁盘，所以这次写入[已提交|commit]（committed）。即使有两个节点永久损坏，它也不会丢失。',
      },
      crash: {
        text: '{leader} 不断发送一种很短的消息，叫作[心跳|heartbeat]（heartbeat）。只要心跳还在，其他节点就不会发起选举。',
        ask: '让 {leader} 崩溃，看看谁会成为下一个领导者。',
        answer: '心跳停了，所以另一个节点的计时结束，多数节点选出了新的领导者。',
      },
    },
  },
  'raft-leader-crash': {
    title: '领导者崩溃',
    summary: '其他节点发现后选出新的领导者，写入一个也没有丢。',
    steps: {
      crash: {
        text: '两个客户端正在读写，领导者（leader）是 {old}。现在 {old} 崩溃了。',
        ask: 'c1 这时发出下一次写入，结果会怎样？',
        choices: { lost: '写入会丢失', waits: '等待新的领导者' },
        answer: 'c1 会逐个询问节点，直到有领导者回答。',
      },
      asks: {
        text: '{candidate} 一直没有收到[心跳|heartbeat]（heartbeat），计时结束了。它开始[任期|term]（term）{candidate.term}，并请求投票。',
        ask: '还剩四个节点。{candidate} 需要几票？',
        answer: '[多数|majority]（majority）是指超过全部五个节点的一半，崩溃的节点也要算在内。',
      },
      leads: {
        text: '现在由 {leader} 领导，而且它有全部[已提交|commit]（committed）的写入。如果一个节点的[日志|log]（log）比自己的旧，其他节点就不会投票给它。',
      },
      answers: {
        text: 'c1 逐个询问节点，直到 {leader} 回答。每次写入都有编号，所以即使重复到达，也只算一次。',
      },
      returns: {
        text: '{old} 恢复了，它的日志还在磁盘上。但是崩溃之后的写入，它都没有。',
      },
      equal: {
        text: '{leader} 补发了缺少的写入，{old} 现在是跟随者（follower）。客户端只是停顿了一会儿，什么也没有丢。',
        ask: '让三个节点崩溃，看看客户端还能不能写入。',
        answer: '五个节点中的两个不是多数，所以客户端必须等第三个节点恢复。',
      },
    },
  },
  'raft-split-vote': {
    title: '选票被瓜分',
    summary: '两个节点同时请求投票，谁也没有当选。接下来怎么办？',
    steps: {
      start: {
        text: '这次有四个节点，还没有领导者（leader）。',
        ask: '要成为领导者，需要几票？',
        answer: '两票只是一半，那样可能有两个节点同时当选。',
      },
      both: {
        text: '{n1} 和 {n4} 的计时在同一时刻结束。它们都开始[任期|term]（term）{n4.term}，先投自己一票，再请求投票。',
        ask: '另外两个节点中，它们各自先联系到一个。谁会当选？',
        choices: { nobody: '都不会' },
        answer: '它们各有两票：自己的一票和另一个节点的一票，而当选需要三票。',
      },
      lost: {
        text: '四张选票都用完了，谁也没有得到[多数|majority]（majority）。这个任期没有[领导者|leader]。',
      },
      again: {
        text: '两个节点重新随机等待一段时间。{next} 等的时间较短，所以这次只有它请求投票。',
      },
      leads: {
        text: '到了新的任期，每个节点又有一票。{leader} 得到多数选票，成为任期 {leader.term} 的领导者。',
        ask: '如果所有节点每次等待的时间都一样，会怎样？',
        choices: { sooner: '更快选出领导者', never: '可能一直选不出领导者' },
        answer: '它们会一次又一次地同时请求投票，客户端只能一直等下去。',
      },
    },
  },
  'raft-disruptive-returner': {
    title: '归来的节点赶走了好领导者',
    summary: '一个节点离开了一秒。它一回来，领导者就没有了。',
    steps: {
      leads: {
        text: '{leader} 是[任期|term]（term）{leader.term} 的[领导者|leader]（leader），一切正常。过一会儿，{n3} 会断网一秒。',
      },
      alone: {
        text: '{n3} 断网了，收不到[心跳|heartbeat]（heartbeat）。它开始任期 {n3.term} 并请求投票，但消息谁也收不到。',
        ask: '一票也没有收到，{n3} 会怎么做？',
        choices: { stops: '放弃', repeats: '在下一个任期再试一次' },
        answer: '{n3} 会不断重试。每试一次，它的任期就加一。',
      },
      returns: {
        text: '网络恢复了。{n3} 现在处于任期 {n3.term}，而 {leader} 仍然领导任期 {leader.term}。',
      },
      down: {
        text: '{leader} 得知有更新的任期，就不再领导。规则就是这样：更新的任期可能已经有了另一个领导者。',
      },
      next: {
        text: '又经过一次选举，现在由 {next} 领导。在这之前客户端都不能写入，只因为一个节点曾经离开。',
      },
    },
  },
  'raft-pre-vote': {
    title: '预投票：选举之前先问一问',
    summary: '同一个节点又离开一秒，这次领导者没有受影响。',
    steps: {
      leads: {
        text: '{leader} 是[任期|term]（term）{leader.term} 的领导者（leader）。{n3} 会断网一秒，收不到[心跳|heartbeat]（heartbeat）。',
      },
      alone: {
        text: '{n3} 不马上发起选举，而是先问其他节点会不会投票给它。这叫[预投票|pre-vote]（pre-vote）。',
        ask: '谁也听不到 {n3}。一秒之后，它的任期是多少？',
        answer: '只有[多数|majority]（majority）节点同意，{n3} 才能开始新的任期。',
      },
      returns: {
        text: '网络恢复了，{n3} 仍然处于任期 {n3.term}。所以 {leader} 没有理由停止领导。',
      },
      follows: {
        text: '{leader} 的心跳到达，{n3} 又成为跟随者（follower）。没有发生选举，客户端也就不用等待。',
      },
    },
  },
  'raft-check-quorum': {
    title: '听不到回答的领导者',
    summary: '领导者还在发消息，却收不到任何回答。它应该继续领导吗？',
    steps: {
      leads: { text: '三个节点由 {old} 领导，两个客户端正在读写。' },
      cut: {
        text: '网络坏了一半：{old} 发出的消息能到达，但其他节点的回答到不了 {old}。',
        ask: '其他节点会发起选举吗？',
        choices: { yes: '会', no: '不会' },
        answer: '{old} 的[心跳|heartbeat]（heartbeat）仍然到达，每次都让其他节点重新计时。',
      },
      stuck: {
        text: '三个节点都会收到下一次写入。但 {old} 不知道这一点，所以不能[提交|commit]（commit），也不能回答客户端。',
      },
      down: {
        text: '{old} 会统计有谁回答。它有一段时间没有收到[多数|majority]（majority）节点的回答，于是停止领导，也不再发心跳。',
      },
      next: {
        text: '现在其他节点的计时可以结束了。{leader} 成为[任期|term]（term）{leader.term} 的领导者（leader），并且能收到跟随者的回答。',
      },
      answers: {
        text: '{leader} 提交了这次写入，c1 得到了回答。如果没有这项检查，客户端要一直等到有人修好网络。',
      },
    },
  },
  'raft-hang-up': {
    title: '被杀死的领导者会断开连接',
    summary: '其他节点不必等计时结束。它们是怎么知道的？',
    steps: {
      killed: {
        text: '[领导者|leader]（leader）{old} 的进程被杀死了。它的机器还在运行，并关闭了这个进程的所有连接。',
      },
      noticed: {
        text: '其他节点立刻发现，自己与 {old} 的连接断开了。',
        ask: '它们能确定 {old} 已经死了吗？',
        choices: { yes: '能', no: '不能' },
        answer: '领导者正常时，连接也可能断开。',
      },
      asks: {
        text: '所以 {candidate} 先问其他节点是不是也失去了领导者。这叫[预投票|pre-vote]（pre-vote）。',
      },
      leads: {
        text: '其他节点也失去了领导者，所以投票给 {leader}。整个过程只用了几条消息。',
        ask: '如果整台机器断电，其他节点怎样才能发现？',
        choices: { connection: '连接断开', timer: '计时结束' },
        answer: '没有谁来关闭连接，其他节点只能等待不会再来的[心跳|heartbeat]（heartbeat）。',
      },
    },
  },
  'raft-rolling-restart': {
    title: '滚动重启',
    summary: '每个节点都换上新版本，客户端几乎察觉不到。',
    steps: {
      follower: {
        text: '五个节点都要换新版本，所以逐个重启。{first} 是跟随者（follower），客户端不用等待。',
      },
      leader: {
        text: '{old} 是[领导者|leader]（leader），不能马上停止。{next} 有完整的[日志|log]（log），所以 {old} 先请它发起选举。',
      },
      leads: {
        text: '{next} 成为[任期|term]（term）{next.term} 的领导者，{old} 成为跟随者。',
        ask: '有节点一直等到计时结束吗？',
        choices: { yes: '有', no: '没有' },
        answer: '领导者崩溃后，其他节点必须等计时结束。而这里只用了几条消息。',
      },
      ends: { text: '现在 {old} 可以停止了，集群已经有了新的领导者。' },
      done: {
        text: '五个节点都换上了新版本，客户端没有遇到任何错误。如果不移交领导权，每次更新都可能让所有客户端停顿一会儿。',
      },
    },
  },
}
