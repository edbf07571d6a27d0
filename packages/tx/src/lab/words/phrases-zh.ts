import type { Phrases } from '@lockstep/sim'

const lab: Phrases = [
  ['A saga does not undo a step whose answer was lost.', 'Saga 没有撤销丢失了回答的一步。'],
  [
    'A saga undoes its steps before its disk holds the decision.',
    'Saga 在决定写入磁盘之前就撤销步骤。',
  ],
  [
    'A bank undoes a change although somebody else has changed the account since.',
    '别人已经修改了账户，银行仍然撤销自己的修改。',
  ],
  [
    'A bank lets a transaction change what another one may still undo.',
    '银行让一个事务修改另一个事务还可能撤销的内容。',
  ],
  [
    'Recovery rolls back a promise although the log holds the decision to commit.',
    '日志里已有提交的决定，恢复程序仍然回滚承诺。',
  ],
  [
    'A coordinator has another name after each restart, and does not find its promises.',
    '协调者每次重启都换一个名字，因此找不到给它的承诺。',
  ],
  [
    'The shared log takes a decision from a coordinator that was replaced.',
    '共享的日志接受了已被取代的协调者的决定。',
  ],
  ['Transactions over several databases', '跨多个数据库的事务'],
  [
    'A coordinator tells the banks to commit before its disk holds the decision.',
    '协调者在决定写入磁盘之前就通知银行提交。',
  ],
  ['A coordinator commits although a bank did not promise.', '有银行没有承诺，协调者仍然提交。'],
  [
    'Recovery rolls back promises of transactions that still run.',
    '恢复程序回滚了仍在运行的事务的承诺。',
  ],
  ['A bank promises before its disk holds the promise.', '银行在承诺写入磁盘之前就做出承诺。'],
  [
    'A bank that waits too long for the decision rolls back in spite of its promise.',
    '银行等决定等得太久，就违背承诺自行回滚。',
  ],
  [
    'A coordinator trusts the status of a transaction id that the bank has reused after a crash.',
    '银行崩溃后复用了事务号，协调者却仍然相信按这个事务号查到的状态。',
  ],
  [
    'A bank reserves money for a try that comes after its cancel.',
    '银行为取消之后才到的尝试预留了钱。',
  ],
  [
    'A bank reserves again when the same try comes again.',
    '同一个尝试再次到达时，银行又预留一次。',
  ],
  [
    'A bank moves the money again when the same confirm comes again.',
    '同一个确认再次到达时，银行又转一次钱。',
  ],
]

const pictures: Phrases = [
  ['{#n} done', '已完成 {n} 个'],
  ['being undone', '正在撤销'],
  ['transaction', '事务'],
  ['transaction {#n}', '事务 {n}'],
  ['transactions', '事务'],
  ['program that runs transactions, with a log of its decisions', '运行事务的程序，有决定的日志'],
  [
    'bank, with accounts that a transaction can lock or reserve',
    '银行，它的账户可以被事务锁住或预留',
  ],
  ['transfer that a client asks for, or its end', '客户端请求的转账，或它的结果'],
  ['change or try on an account, or its answer', '对账户的修改或尝试，或它的回答'],
  ['request for a promise, or the promise', '请求承诺，或承诺'],
  ['decision, or its answer', '决定，或它的回答'],
  [
    'search for what was left behind, an audit, or a message of Raft',
    '查找遗留的事务、审计，或 Raft 的消息',
  ],
  [
    'node of Raft, with a copy of the shared decision log',
    'Raft 节点，保存共享的决定日志的一个副本',
  ],
  ['decision log', '决定日志'],
  ['leader', '领导者'],
  ['replica', '副本'],
  ['stands by', '待命'],
  ['XA: row lock', 'XA：行锁'],
  ['AT: row lock', 'AT：行锁'],
  ['AT: global lock', 'AT：全局锁'],
  ['TCC: reservation', 'TCC：预留'],
  ['Saga: no lock', 'Saga：无锁'],
  ['held now', '正被占用'],
  ['held so far', '至今占用的时间'],
  ['refusal', '拒绝'],
  ['program', '程序'],
  ['bank', '银行'],
  ['accounts', '账户'],
  ['{#n} locked', '锁住 {n} 个'],
  ['{#n} committed', '已提交 {n} 个'],
  ['{#n} reserved', '已预留 {n}'],
  ['account {#n}, {#reserved} reserved', '账户 {n}，已预留 {reserved}'],
  ['tried', '已尝试'],
  ['tried, and waits for the decision', '已尝试，等待决定'],
  ['account {#n}', '账户 {n}'],
  ['account {#n}, locked by {transaction}', '账户 {n}，被 {transaction} 锁住'],
  ['committed, but a bank has not answered', '已提交，但有银行没有回答'],
  ['running', '运行中'],
]

const events: Phrases = [
  ['{bank} does its step of {transaction}', '{bank} 完成 {transaction} 的一步'],
  ['{bank} undoes its step of {transaction}', '{bank} 撤销 {transaction} 的一步'],
  ['{node} decides to undo {transaction}', '{node} 决定撤销 {transaction}'],
  [
    '{node} completes {transaction}, which a crash had interrupted',
    '{node} 完成了被崩溃打断的 {transaction}',
  ],
  [
    '{node} has undone {transaction}, which a crash had interrupted',
    '{node} 撤销了被崩溃打断的 {transaction}',
  ],
  [
    '{bank} commits {transaction} for now, and can still undo it',
    '{bank} 暂时提交 {transaction}，之后还能撤销',
  ],
  ['{bank} undoes {transaction}', '{bank} 撤销 {transaction}'],
  [
    '{bank} cannot undo {transaction}, because somebody else has changed the account',
    '{bank} 无法撤销 {transaction}，因为别人已经修改了账户',
  ],
  ['{bank} takes a deposit', '{bank} 收到存款'],
  ['{bank} has tried {transaction}', '{bank} 完成了 {transaction} 的尝试'],
  ['{bank} confirms {transaction}', '{bank} 确认 {transaction}'],
  ['{bank} cancels {transaction}', '{bank} 取消 {transaction}'],
  ['{bank} cancels {transaction}, which has never come', '{bank} 取消了从未到达的 {transaction}'],
  [
    '{bank} refuses a late request of {transaction}, because the cancel was faster',
    '{bank} 拒绝 {transaction} 迟到的请求，因为取消先到了',
  ],
  ['{bank} promises to commit {transaction}', '{bank} 承诺提交 {transaction}'],
  ['{bank} commits {transaction}', '{bank} 提交 {transaction}'],
  ['{bank} rolls back {transaction}', '{bank} 回滚 {transaction}'],
  [
    '{bank} hears nothing of {transaction} any more, and rolls it back',
    '{bank} 一直没有 {transaction} 的消息，就把它回滚',
  ],
  ['{node} decides to commit {transaction}', '{node} 决定提交 {transaction}'],
  ['{node} makes sure that {bank} commits {transaction}', '{node} 确保 {bank} 提交 {transaction}'],
  [
    '{node} finds {transaction} without a decision in {bank}, and rolls it back',
    '{node} 在 {bank} 发现没有决定的 {transaction}，把它回滚',
  ],
  [
    '{node} finds that {bank} broke its promise for {transaction}',
    '{node} 发现 {bank} 违背了对 {transaction} 的承诺',
  ],
  ['A timer of {node} ends', '{node} 的一个定时器到期'],
  ['{node} takes the lease, and is the coordinator now', '{node} 取得租约，成为协调者'],
  ['{node} leads the decision log now', '{node} 成为决定日志的领导者'],
  ['a message about the decision log', '关于决定日志的消息'],
  ['{node} sends {peer} {message}', '{node} 向 {peer} 发送{message}'],
  ['{node} gets {message} from {peer}', '{node} 收到 {peer} 发来的{message}'],
]

const messages: Phrases = [
  [
    'the step that changes account {#n} by {amount} for {transaction}',
    '{transaction} 修改账户 {n} 的一步（{amount}）',
  ],
  ['the answer that the step is done', '这一步完成的回答'],
  ["the command 'undo' for {transaction}", '撤销 {transaction} 的命令'],
  ['the answer that the step is undone', '这一步已撤销的回答'],
  ['a deposit of {#n} for account {account}', '向账户 {account} 存入 {n}'],
  [
    'the try that changes account {#n} by {amount} for {transaction}',
    '{transaction} 修改账户 {n} 的尝试（{amount}）',
  ],
  ['the answer that the try succeeded', '尝试成功的回答'],
  ["the command 'confirm' for {transaction}", '确认 {transaction} 的命令'],
  ["the command 'cancel' for {transaction}", '取消 {transaction} 的命令'],
  ['a transfer of {#n}', '转账 {n} 的请求'],
  ['the news of the commit', '已提交的消息'],
  ['the news of the rollback', '已回滚的消息'],
  ['the news that the end is unknown', '结果未知的消息'],
  [
    'a change of account {#n} by {amount} for {transaction}',
    '{transaction} 对账户 {n} 的修改（{amount}）',
  ],
  ['the answer that the change is done', '修改完成的回答'],
  ['the question whether {transaction} can commit', '{transaction} 能否提交的询问'],
  ['its promise', '承诺'],
  ["the command 'commit' for {transaction}", '提交 {transaction} 的命令'],
  ["the command 'roll back' for {transaction}", '回滚 {transaction} 的命令'],
  ['the question how {transaction} ended', '{transaction} 结果如何的询问'],
  ['the answer that the commit is done', '提交完成的回答'],
  ['the answer that nothing is left of the changes', '修改已全部撤销的回答'],
  ['the answer that the end is open', '结果未定的回答'],
  ['the answer that the end is unknown', '结果未知的回答'],
  ['the question which promises are open', '哪些承诺还未决的询问'],
  ['the names of {#n} open promises', '{n} 个未决承诺的名称'],
  ['the question what the bank holds', '银行持有什么的询问'],
  ['everything that the bank holds', '银行持有的全部内容'],
  ['a refusal: {why}', '拒绝：{why}'],
]

const refusals: Phrases = [
  ['every step was undone: {why}', '每一步都已撤销：{why}'],
  ['some steps are not undone yet: {why}', '有些步骤还没有撤销：{why}'],
  ['this bank takes no deposits', '这家银行不接受存款'],
  ['this bank only reserves', '这家银行只做预留'],
  ['gave up after {#n} ms: {why}', '等了 {n} 毫秒后放弃：{why}'],
  [
    'somebody else changed the row {#n} of account, so the transaction cannot be undone',
    '别人修改了账户 {n}，所以事务无法撤销',
  ],
  ['the transaction is over', '事务已经结束'],
  ['account {#n} is locked', '账户 {n} 被锁住'],
  ['there is no account {#n}', '没有账户 {n}'],
  ['account {#n} has too little money', '账户 {n} 余额不足'],
  ['the changes were rolled back', '修改已经回滚'],
  ['{bank} does not answer', '{bank} 没有回答'],
  ['{bank} refuses: {why}', '{bank} 拒绝：{why}'],
  ['no answer', '没有回答'],
  ['there is no node {node}', '没有节点 {node}'],
  ['there is no node {node}; ask one of: {nodes}', '没有节点 {node}；请选择：{nodes|、}'],
  [
    "'{bank}' does not say whether {transaction} committed",
    '“{bank}” 没有说明 {transaction} 是否已提交',
  ],
  [
    'expected: transfer AMOUNT ACCOUNT FROM TO NODE, such as transfer 10 1 east west n1, deposit AMOUNT ACCOUNT TO, or audit, with an account from 1 to {#n}',
    '应为：transfer AMOUNT ACCOUNT FROM TO NODE，例如 transfer 10 1 east west n1；或 deposit AMOUNT ACCOUNT TO；或 audit；账户为 1 到 {n}',
  ],
]

const operations: Phrases = [
  ['audit', '审计'],
  ['bring {#n} to {to}, account {#account}', '向 {to} 存入 {n}，账户 {account}'],
  ['{operation} → done', '{operation} → 已完成'],
  [
    'move {#n} from {from} to {to}, account {#account}, by {node}',
    '由 {node} 从 {from} 向 {to} 转 {n}，账户 {account}',
  ],
  ['{operation} → {#n} in all banks', '{operation} → 所有银行共有 {n}'],
  ['{operation} → committed', '{operation} → 已提交'],
  ['{operation} → rolled back', '{operation} → 已回滚'],
]

const verdicts: Phrases = [
  ['atomicity', '原子性'],
  ['truth', '真实性'],
  ['money', '资金'],
  ['decisions', '决定'],
  ['isolation', '隔离性'],
  ['Isolated: no transaction overwrote another', '满足隔离性：没有事务覆盖另一个事务'],
  [
    'Not isolated: transactions that cannot be undone any more: {#n}',
    '不满足隔离性：有 {n} 个事务再也无法撤销',
  ],
  ['reservations', '预留'],
  ['Free: no money is reserved', '空闲：没有钱被预留'],
  [
    'Not free: {#n} stay reserved, and nobody will use them',
    '不空闲：{n} 一直被预留，不会有人使用',
  ],
  ['{#n} transfer', '{n} 次转账'],
  ['{#n} transfers', '{n} 次转账'],
  ['Atomic: {transfers} in both banks', '满足原子性：{transfers}在两家银行都发生了'],
  [
    'Not atomic: one bank gave {#n}, and the other bank did not get it',
    '不满足原子性：一家银行转出了 {n}，另一家银行没有收到',
  ],
  [
    'Not atomic: one bank got {#n}, and the other bank did not give it',
    '不满足原子性：一家银行收到了 {n}，另一家银行没有转出',
  ],
  ['True: clients heard the right end of {transfers}', '真实：客户端听到了{transfers}的正确结果'],
  [
    'Not true: a client heard that its transfer was committed, but no bank has it',
    '不真实：客户端听说转账已提交，但没有银行有这次转账',
  ],
  [
    'Not true: a client heard that its transfer was rolled back, but a bank has it',
    '不真实：客户端听说转账已回滚，但有银行有这次转账',
  ],
  ['Complete: the banks still have {#n}', '完整：银行仍然共有 {n}'],
  [
    'Not complete: the banks had {#n}, and now they have {#now}',
    '不完整：银行原来共有 {n}，现在有 {now}',
  ],
  ['Decided: no bank waits for a decision', '已决定：没有银行在等待决定'],
  ['Not decided: promises that wait for a decision: {#n}', '未决定：有 {n} 个承诺在等待决定'],
]

/** What the code of this lab says, in Chinese. */
export const phrases: Phrases = [
  ...lab,
  ...pictures,
  ...events,
  ...messages,
  ...refusals,
  ...operations,
  ...verdicts,
]
