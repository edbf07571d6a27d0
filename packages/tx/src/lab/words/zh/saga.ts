import type { AreaWords } from '@lockstep/sim'

/** The lessons about sagas, in Chinese. */
export const lessons: AreaWords['experiments'] = {
  'tx-saga': {
    title: 'Saga：一串本地事务及其补偿',
    summary: '每个步骤都立即提交，没有锁，也没有第二阶段。',
    steps: {
      start: {
        text: '{c1} 用 [Saga|saga] 转账 10，它有扣款和入账两个步骤。每个步骤都配有一个[补偿|compensation]操作，供失败时使用。',
      },
      begun: { text: '编排器先把这个 Saga 记入日志。这两个步骤互不依赖，所以它同时发起。' },
      moved: {
        text: '每个步骤都是一个本地事务，立即提交。Saga 还没结束，所有人就已经能看到 90 和 110。',
        ask: '编排器还需要向银行发送什么？',
        answer: 'Saga 没有第二阶段，只有失败才会带来更多消息。',
        choices: { commit: 'COMMIT', nothing: '什么也不用发' },
      },
      done: { text: '两个步骤都成功，Saga 结束。每家银行只需一次往返，没有任何锁定或冻结。' },
    },
    remember: [
      'Saga 是一串本地事务，每个都有对应的补偿。',
      '它不持有锁，适合长事务。',
      '它没有隔离性，中间状态对外可见。',
    ],
    elsewhere: [
      'Seata：Saga 模式，由 `StateMachineEngine` 驱动，状态用 `CompensateState` 指定补偿',
    ],
    topics: [{ name: 'Saga', also: ['Saga 模式', '长事务', '编排'], isOnMap: true }],
  },
  'tx-saga-forward': {
    title: '向前恢复：Saga 重试它的步骤',
    summary: '编排器崩溃，不知道银行做了什么，于是重试。',
    steps: {
      start: { text: '编排器以 [Saga|saga] 的方式开始一笔转账。' },
      moved: { text: '两个步骤都已提交，余额是 90 和 110。' },
      crash: { text: '应答还没到，编排器就崩溃了。' },
      back: {
        text: '编排器重启。日志表明 Saga 已经开始，但没有任何步骤的结果。',
        ask: '它会怎么做？',
        answer: '没有步骤失败，所以它重试两个步骤。这就是[向前恢复|forward recovery]。',
        choices: { again: '重试步骤', undo: '执行补偿' },
      },
      repeated: {
        text: '重试带着同一个[幂等键|idempotency key]。{east} 查到已有记录，直接应答，不会再次扣款。',
      },
      done: { text: '两家银行都已应答，Saga 完成。钱只转了一次。' },
    },
    remember: [
      '向前恢复就是不断重试，直到每个步骤都成功。',
      '步骤可能被重复执行，所以必须幂等。',
      '从哪里继续，由 Saga 日志决定。',
    ],
    elsewhere: ['Seata：`RecoverStrategy` 设为 `Forward`，以及 `StateMachineEngine.forward`'],
    topics: [
      { name: '向前恢复', also: ['正向恢复', '前向恢复', '重试'], step: 'back' },
      { name: '幂等键', step: 'repeated' },
    ],
  },
  'tx-saga-backward': {
    title: '向后恢复：Saga 补偿已完成的步骤',
    summary: '一个步骤失败时，另一个已经提交。',
    steps: {
      start: { text: '编排器开始一笔转账，金额超过了 {east} 的余额。' },
      half: { text: '{west} 提交了 500 的入账，余额变为 600。' },
      refused: { text: '{east} 只有 100，拒绝扣款。这个 [Saga|saga] 不可能成功了。' },
      decision: { text: '编排器先在日志里记下要补偿，之后才能发起第一个[补偿|compensation]。' },
      crash: { text: '编排器崩溃了。{west} 的余额仍是 600，任何人都可以花掉这笔钱。' },
      back: {
        text: '编排器重启，读取日志。',
        ask: '它会怎么做？',
        answer: '日志要求补偿。这就是[向后恢复|backward recovery]。',
        choices: { again: '重试步骤', undo: '执行补偿' },
      },
      undone: { text: '{west} 用一个新的本地事务完成补偿，余额回到 100。' },
      ended: { text: 'Saga 已回滚。和数据库的回滚不同，它无法隐藏中间那个错误的余额。' },
    },
    remember: [
      '向后恢复要补偿每一个可能执行过的步骤。',
      '有先后依赖的步骤按相反的顺序补偿。',
      '补偿是一个新事务，要重试到成功为止。',
    ],
    elsewhere: ['Seata：`CompensationTrigger`，以及 `StateMachineEngine.compensate`'],
    topics: [
      { name: '向后恢复', also: ['反向恢复', '后向恢复', '回滚'], step: 'back' },
      { name: '补偿', also: ['补偿事务'], step: 'undone', isOnMap: true },
    ],
  },
  'tx-saga-lost-answer': {
    title: '漏掉补偿：超时不等于失败',
    summary: '应答丢失，编排器误以为那个步骤没有执行。',
    steps: {
      start: { text: '这次运行故意破坏一条规则：[Saga|saga] 必须补偿每一个可能执行过的步骤。' },
      moved: { text: '{west} 提交了入账，余额变为 110。它的应答将会丢失。' },
      decision: { text: '编排器超时。它只打算[补偿|compensation]收到过应答的扣款步骤。' },
      half: { text: '{east} 的余额回到 100，{west} 却仍是 110。' },
      verdict: { text: '钱凭空多了出来。没有应答，不代表什么都没发生。' },
    },
    knobs: { rule: { label: '没有应答的步骤', choices: ['不补偿', '也补偿'] } },
    outcomes: {
      compensated: '没有收到响应的步骤也得到了补偿。{west} 的余额回到 100。',
    },
    remember: [
      '超时之后，步骤的结果是未知的。',
      '结果未知的步骤也要补偿。',
      '因此补偿必须能处理从未执行过的步骤。',
    ],
    elsewhere: ['Seata：这样的状态记为 `UN`，即结果未知。'],
    topics: [{ name: '结果未知', also: ['漏补偿'], step: 'decision' }],
  },
}
