import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/states.ts`. */
export const states: LessonWords = {
  'pattern-command': {
    title: '命令模式：撤销也是一个命令',
    summary: '编辑器一次撤销就收回了两个修改。',
    steps: {
      problem: {
        text: '编辑器必须能撤销每一个修改。但普通的函数调用结束后，程序就不再知道改了什么。',
      },
      execute: {
        text: '在命令模式（Command）中，修改是一个值：先加 5，再加 7。对每个修改，apply 还返回相反的修改：-5 和 -7。',
      },
      undo: {
        text: '编辑器把两个修改作为一步执行，所以一次撤销会把两个都收回。',
        ask: '撤销时先收回哪个修改？',
        answer: '先收回最后一个。数值从 22 变成 15，再变成 10。',
        choices: { five: '加 5', seven: '加 7' },
      },
      replay: {
        text: '日志按顺序记下所有修改，撤销和重做也在其中。只靠日志就能算出同样的数值 22。',
      },
      cost: {
        text: '修改既然是值，就可以保存，也可以发给别的机器。如果从不撤销或重放，直接调用函数就行。',
      },
    },
    remember: [
      '命令把请求封装成对象。',
      '命令可以排队、记录、重放和撤销。',
      '调用者与接收者解耦。',
    ],
    elsewhere: ['JDK：`Runnable`、`Callable`、`Executor.execute`'],
    topics: [{ name: '命令', also: ['命令模式', 'Runnable', '撤销与重做'], isOnMap: true }],
  },
  'pattern-state': {
    title: '状态模式：订单的生命周期',
    summary: '订单没有发货，就不能送达。',
    steps: {
      problem: {
        text: '订单依次是已创建、已付款、已发货、已送达。如果每个状态用一个布尔值，就可能出现已发货却没付款的订单。',
      },
      guarded: {
        text: '状态模式（State）用一张表列出允许的转换。商店发出 pay，但钱还没到，守卫不同意，订单的状态不变。',
      },
      paid: {
        text: '现在钱到了。订单离开旧状态、执行动作、进入新状态，顺序总是这样。',
      },
      refused: {
        text: '商店发出 deliver，但订单还没有发货。表里没有这个转换，所以订单拒绝。',
      },
      cost: {
        text: '一张表就能看清订单可能发生的一切。如果只有两个状态，用一个布尔值就够了。',
      },
    },
    remember: [
      '当前状态决定一个事件的效果。',
      '没有对应转换的事件会被拒绝。',
      '状态随事件自行切换，策略则由外部选择。',
    ],
    elsewhere: ['Spring Statemachine：`StateMachine`、`Guard`、`Action`'],
    topics: [{ name: '状态', also: ['状态模式', '订单状态机', '订单状态'], isOnMap: true }],
  },
  'pattern-memento': {
    title: '备忘录模式：只有主人能读的快照',
    summary: '管理者保存着账户的状态，却读不到它。',
    steps: {
      problem: {
        text: '管理者想让账户回到以前的状态，但它不应该看到或修改账户的数据。',
      },
      snapshot: {
        text: '账户先给了管理者一个快照，也就是备忘录（Memento）。对管理者来说，它只是一个空对象。',
      },
      savepoint: {
        text: '保存点标记中途的一个状态。账户回到保存点，手续费取消了，更早的修改还在。',
      },
      restore: {
        text: '账户收回自己的快照，数值又回到最初的 10。',
      },
      cost: {
        text: '别的账户拒绝这个快照，所以数据保持私有。但是快照不能恢复已经关闭的文件或连接。',
      },
    },
    remember: [
      '发起人为自己的状态创建快照。',
      '管理者只保管快照，不能读取内容。',
      '只有发起人能用快照恢复状态。',
    ],
    elsewhere: ['JDBC：`Savepoint`', 'Spring Web Flow：`StateManageableMessageContext`'],
    topics: [{ name: '备忘录', also: ['备忘录模式', '快照模式', '快照'] }],
  },
}
