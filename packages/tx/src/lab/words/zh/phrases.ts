import type { Phrases } from '@lockstep/sim'

const flaws: Phrases = [
  [
    'The coordinator sends COMMIT before its decision is on disk.',
    '协调者在决议落盘之前就发送 COMMIT。',
  ],
  [
    'The coordinator commits although a participant did not vote yes.',
    '有参与者没有投赞成票，协调者仍然提交。',
  ],
  [
    'Recovery rolls back prepared branches of transactions that are still running.',
    '恢复程序回滚了仍在运行的事务中已准备的分支。',
  ],
  [
    'Recovery rolls back a prepared branch although the log holds the decision to commit.',
    '日志里已有提交决议，恢复程序仍然回滚已准备的分支。',
  ],
  [
    'The coordinator has another name after each restart, and does not find its prepared branches.',
    '协调者每次重启都换一个名字，因此找不到自己已准备的分支。',
  ],
  [
    'The shared log accepts a decision from a coordinator that was replaced.',
    '共享日志接受了已被取代的协调者的决议。',
  ],
  [
    'A participant votes yes before its prepare record is on disk.',
    '参与者在准备记录落盘之前就投赞成票。',
  ],
  [
    'A prepared participant times out and rolls back on its own (a heuristic rollback).',
    '已准备的参与者等待超时后自行回滚（启发式回滚）。',
  ],
  [
    'A coordinator trusts the status of a transaction id that the bank has reused after a crash.',
    '银行崩溃后复用了事务号，协调者却仍然相信按这个事务号查到的状态。',
  ],
  [
    'A participant accepts a Try that arrives after its Cancel (suspension).',
    '参与者接受了在 Cancel 之后才到达的 Try（悬挂）。',
  ],
  [
    'Try is not idempotent: a duplicate reserves the money again.',
    'Try 不幂等：重复的请求会再冻结一次金额。',
  ],
  [
    'Confirm is not idempotent: a retry moves the money again.',
    'Confirm 不幂等：重试会再转一次钱。',
  ],
  [
    'A rollback restores the before image without checking for a dirty write.',
    '回滚时不检查脏写，直接恢复前镜像。',
  ],
  [
    'An XA participant lets readers see changes that have not committed.',
    'XA 参与者让读者看到尚未提交的修改。',
  ],
  ['A transaction ignores the global lock of another one.', '事务无视另一个事务持有的全局锁。'],
  [
    'A transaction of another mode ignores the global locks of AT.',
    '其他模式的事务无视 AT 的全局锁。',
  ],
  ['A saga does not compensate a step whose reply was lost.', 'Saga 不补偿应答丢失的步骤。'],
  [
    'A saga starts to compensate before that decision is on disk.',
    'Saga 在补偿决议落盘之前就开始补偿。',
  ],
  [
    'A coordinator commits its only participant in one phase, although that is a service.',
    '唯一的参与者是一个服务，协调者却对它使用一阶段提交。',
  ],
  [
    'A transaction commits although a call of a service came back without a vote.',
    '对服务的一次调用没有带回投票，事务却仍然提交。',
  ],
  ['A service answers before its database has prepared.', '服务在数据库完成准备之前就返回应答。'],
  [
    'A service does not pass the recovery scan on to the services that it calls.',
    '服务不把恢复扫描传给它所调用的服务。',
  ],
]

const pictures: Phrases = [
  ['Distributed transactions', '分布式事务'],
  ['phase', '阶段'],
  ['phase {#n}', '第 {n} 阶段'],
  ['coordinator or saga orchestrator, with its log', '协调者或 Saga 编排器，带有自己的日志'],
  [
    'service, or Raft node with a replica of the shared decision log',
    '服务，或保存共享决议日志副本的 Raft 节点',
  ],
  ['participant: a bank with accounts', '参与者：保存账户的银行'],
  ['request of a client, or its result', '客户端的请求或结果'],
  [
    'update, Try, saga step or call of a service, or its reply',
    '更新、Try、Saga 步骤、服务调用，或它们的应答',
  ],
  ['PREPARE, or a vote', 'PREPARE 或投票'],
  ['decision or compensation, or its acknowledgement', '决议、补偿，或它们的确认'],
  ['read, recovery scan, audit, or Raft message', '读取、恢复扫描、对账，或 Raft 消息'],
  ['refusal', '拒绝'],
  ['coordinator', '协调者'],
  ['orchestrator', '编排器'],
  ['participant', '参与者'],
  ['decision log', '决议日志'],
  ['leader', 'Leader'],
  ['replica', '副本'],
  ['service', '服务'],
  ['application', '业务应用'],
  ['message broker', '消息队列'],
  ['a branch failed', '有分支事务失败'],
  ['{#n} in flight', '在途 {n} 个'],
  ['standby', '备用'],
  ['{#n} committed', '已提交 {n} 个'],
  ['{#n} completed', '已完成 {n} 个'],
  ['{#n} locked', '锁定 {n} 行'],
  ['{#n} reserved', '已冻结 {n}'],
  ['no locks', '无锁'],
]

const refusals: Phrases = [
  ['every step was undone: {why}', '所有步骤都已补偿：{why}'],
  ['some steps are not undone yet: {why}', '有些步骤还没有补偿：{why}'],
  ['this bank takes no deposits', '这家银行不接受存款'],
  ['this bank only reserves', '这家银行只做预留'],
  ['gave up after {#n} ms: {why}', '等了 {n} 毫秒后放弃：{why}'],
  [
    'somebody else changed the row {#n} of account, so the transaction cannot be undone',
    '别人修改了账户 {n}，所以事务无法回滚',
  ],
  ['the transaction is over', '事务已经结束'],
  ['account {#n} is locked', '账户 {n} 被锁住'],
  ['there is no account {#n}', '没有账户 {n}'],
  ['account {#n} has too little money', '账户 {n} 余额不足'],
  ['the changes were rolled back', '修改已经回滚'],
  ['{bank} does not answer', '{bank} 没有应答'],
  ['{bank} refuses: {why}', '{bank} 拒绝：{why}'],
  ['no answer', '没有应答'],
  ['there is no node {node}', '没有节点 {node}'],
  ['there is no node {node}; ask one of: {nodes}', '没有节点 {node}；请选择：{nodes|、}'],
  [
    "'{bank}' does not say whether {transaction} committed: {why}",
    '“{bank}” 没有说明 {transaction} 是否已提交：{why}',
  ],
  [
    'expected: transfer AMOUNT ACCOUNT FROM TO NODE, such as transfer 10 1 east west n1, deposit AMOUNT ACCOUNT TO, read ACCOUNT, or audit, with an account from 1 to {#n}',
    '应为：transfer AMOUNT ACCOUNT FROM TO NODE，例如 transfer 10 1 east west n1；或 deposit AMOUNT ACCOUNT TO；或 read ACCOUNT；或 audit；账户为 1 到 {n}',
  ],
]

/** An operation, alone and with each outcome. Otherwise the name of the last bank would swallow the outcome. */
function withOutcomes(asked: Phrases, outcomes: Phrases): Phrases {
  return asked.flatMap(([english, chinese]) => [
    [english, chinese] as const,
    ...outcomes.map(
      ([outcome, translated]) => [`${english} → ${outcome}`, `${chinese} → ${translated}`] as const,
    ),
  ])
}

const operations: Phrases = [
  ['east', '东区'],
  ['west', '西区'],
  ['north', '北区'],
  ...withOutcomes(
    [
      ['read', '读取'],
      ['read, account {#account}', '读取账户 {account}'],
    ],
    [
      ['{#a}', '{a}'],
      ['{#a} + {#b}', '{a} + {b}'],
      ['{#a} + {#b} + {#c}', '{a} + {b} + {c}'],
    ],
  ),
  ...withOutcomes([['audit', '对账']], [['{#n} in all banks', '总额 {n}']]),
  ...withOutcomes(
    [
      ['deposit {#n} at {to}', '向{to}存入 {n}'],
      ['deposit {#n} at {to}, account {#account}', '向{to}存入 {n}，账户 {account}'],
    ],
    [['done', '已完成']],
  ),
  ...withOutcomes(
    [
      ['transfer {#n} from {from} to {to}', '从{from}向{to}转账 {n}'],
      [
        'transfer {#n} from {from} to {to}, account {#account}',
        '从{from}向{to}转账 {n}，账户 {account}',
      ],
    ],
    [
      ['committed', '已提交'],
      ['rolled back', '已回滚'],
    ],
  ),
]

const judges: Phrases = [
  ['atomicity', '原子性'],
  ['truth', '结果真实'],
  ['money', '资金守恒'],
  ['reservations', '冻结金额'],
  ['isolation', '隔离性'],
  ['decisions', '决议'],
  ['anomalies', '隔离异常'],
]

/** The Chinese of the lab's legend, flaws, operations and errors. */
export const phrases: Phrases = [...flaws, ...pictures, ...refusals, ...operations, ...judges]
