import type { AreaWords } from '@lockstep/sim'

/** The lessons about AT mode, in Chinese. */
export const lessons: AreaWords['experiments'] = {
  'tx-at': {
    title: 'AT 模式：先本地提交，留下 undo log',
    summary: '各银行在一阶段就提交，二阶段只做清理。',
    steps: {
      start: {
        text: '{c1} 再次转账 10，这次使用 **AT 模式**（自动事务）。业务代码写的 SQL 和 XA 模式完全一样。',
      },
      work: { text: '每家银行在[行锁|row lock]下执行 `UPDATE`，并记下这一行修改前后的镜像。' },
      local: {
        text: '**一阶段。**在这里，PREPARE 让每家银行把业务数据和 [undo log] 一起在本地提交。行锁随即释放，只留下[全局锁|global lock]。',
        ask: '此时在 {east} 执行普通的 `SELECT`，会读到哪个余额？',
        answer: '本地事务已经提交。从全局看这是读未提交，因为之后仍可能回滚。',
        choices: { old: '旧余额', 'new': '新余额' },
      },
      decision: {
        text: '协调者把 COMMIT 写入日志。数据已经就位，所以它不等二阶段结束就答复 {c1}。',
      },
      clean: { text: '**二阶段**删除 undo log，释放全局锁。如果是回滚，则用前镜像恢复数据。' },
    },
    remember: [
      '一阶段在同一个本地事务中提交业务数据和 undo log。',
      '提交时异步清理，回滚时恢复前镜像。',
      '其他人可能读到之后会被回滚的数据。',
    ],
    elsewhere: [
      'Seata：`@GlobalTransactional`、`DataSourceProxy` 和 `undo_log` 表。它的 RM 执行完分支就直接提交，没有 PREPARE 消息。',
    ],
    topics: [
      {
        name: 'AT',
        also: ['AT 模式', 'Seata AT', '自动补偿', '@GlobalTransactional'],
        isOnMap: true,
      },
      { name: '回滚日志', also: ['undo log', 'undo_log', '前镜像', '后镜像'], step: 'local' },
    ],
  },
  'tx-global-lock': {
    title: '全局锁：AT 模式的写隔离',
    summary: '这一行已经提交并解锁，第二个事务却仍要等待。',
    steps: {
      start: { text: '{n1} 以 AT 模式开始一笔转账。稍后 {n2} 也要修改 {east} 的同一个账户。' },
      noted: { text: '{east} 已在本地提交 90。[undo log] 记着原来的余额是 100。' },
      second: {
        text: '{n2} 遇到了[全局锁|global lock]。如果它现在修改这一行，第一个事务回滚时就会覆盖它的修改。',
      },
      decision: {
        text: '{n1} 把 COMMIT 写入日志，但发往 {east} 的消息被延迟了。',
        ask: '{n2} 什么时候才能修改这个账户？',
        answer: '{east} 得知结果之前会一直保留全局锁，所以 {n2} 不断重试。',
        choices: { now: '现在', after: 'COMMIT 到达之后' },
      },
      free: { text: 'COMMIT 到达。{east} 删除 undo log 记录，释放全局锁。' },
      next: { text: '{n2} 重试成功。它自己的 undo log 记录是从 90 到 80。' },
    },
    remember: [
      '行锁到一阶段结束，全局锁到二阶段结束。',
      '全局锁保证前镜像始终有效。',
      '热点行上的全局事务仍然只能串行执行。',
    ],
    elsewhere: ['Seata 的全局锁由 TC 保存在 `lock_table` 中；这里由各银行自己保存。'],
    topics: [{ name: '全局锁', also: ['写隔离'], step: 'second' }],
  },
  'tx-dirty-write': {
    title: '脏写：AT 回滚时发现数据已被修改',
    summary: '本地写入绕过了全局锁，前镜像因此失效。',
    steps: {
      start: { text: '协调者以 AT 模式开始一笔转账。' },
      noted: { text: '{east} 在本地提交。[undo log] 里的前镜像是 100，后镜像是 90。' },
      crash: { text: '协调者还没做出决议就崩溃了，所以事务将会回滚。' },
      deposit: {
        text: '{c2} 在全局事务之外存了一笔钱，根本不检查[全局锁|global lock]。余额变成 95，这就是[脏写|dirty write]。',
      },
      back: {
        text: '协调者重启，准备回滚两个分支。',
        ask: '{east} 应该把余额恢复成多少？',
        answer: '恢复前镜像会抹掉那笔存款。镜像只记录值，不记录该用什么操作去修正。',
        choices: { '100': '100', '105': '105', nobody: '无法知道' },
      },
      dirty: { text: '{east} 用后镜像校验当前数据：95 不等于 90。它不做任何修改，拒绝回滚。' },
      verdict: { text: '没有数据被覆盖，但这个分支会一直挂着，直到人工处理。' },
    },
    knobs: { rule: { label: '回滚时', choices: ['直接恢复', '先校验后镜像'] } },
    outcomes: {
      blind: '{east} 不检查当前的行就恢复了前镜像。余额变回 100，那笔存款丢失了。',
    },
    remember: [
      '全局锁只能挡住会检查它的写入。',
      '回滚之前，先用后镜像校验当前数据。',
      '发生脏写之后，只能人工处理。',
    ],
    elsewhere: ['Seata：`@GlobalLock` 让本地事务也检查全局锁。'],
    topics: [{ name: '脏写', also: ['@GlobalLock'], step: 'deposit' }],
  },
  'tx-dirty-write-destroyed': {
    title: '丢失更新：AT 回滚不校验后镜像',
    summary: '银行直接恢复前镜像，抹掉了一笔存款。',
    steps: {
      start: { text: '这次运行故意破坏一条规则：只有当前数据仍等于后镜像，回滚才能恢复这一行。' },
      deposit: { text: '协调者已经崩溃。{c2} 存入一笔钱，{east} 的余额从 90 变成 95。' },
      undone: { text: '协调者重启并回滚。{east} 按 [undo log] 把余额恢复成 100。' },
      verdict: { text: '存入的 5 消失了，而且没有任何报错。' },
    },
    knobs: {
      deposit: { label: '存款的时刻', unit: '毫秒' },
      rule: { label: '回滚时', choices: ['直接恢复', '先校验后镜像'] },
    },
    outcomes: {
      before: '存款发生在转账之前，前镜像里已经包含了它。回滚不会丢失任何数据。',
      locked: '存款遇到本地事务的[行锁|row lock]而失败，也就没有数据会被覆盖。',
      after: '存款发生在回滚之后，不会被覆盖。',
      checked: '{east} 发现当前的行与后镜像不一致，拒绝回滚。那笔存款得以保留。',
    },
    remember: [
      '只有没人再写这一行，前镜像才有效。',
      '盲目恢复会丢失别人的更新。',
      '危险期从本地提交持续到二阶段。',
    ],
    elsewhere: ['Seata：`client.undo.dataValidation` 就是这项校验，默认开启。'],
    topics: [{ name: '丢失更新', also: ['回滚覆盖', '镜像校验'], step: 'undone' }],
  },
}
