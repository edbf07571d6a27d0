import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/states.ts`. */
export const states: LessonWords = {
  'pattern-command': {
    title: '命令模式：撤销也是一个命令',
    summary: '把请求封装成对象，就能撤销和重放。',
    steps: {
      problem: {
        text: '编辑器的每个操作都要支持撤销。而普通的方法调用执行完后，不会留下任何记录。',
      },
      execute: {
        text: '**命令模式**把请求封装成对象：加 5、加 7。`apply` 执行命令，同时返回逆命令 -5 和 -7。',
      },
      undo: {
        text: '这两个命令是作为一个整体执行的，所以会一起撤销。',
        ask: '先撤销哪个命令？',
        answer: '后执行的先撤销。数值从 22 变成 15，再变成 10。',
        choices: { five: '加 5', seven: '加 7' },
      },
      replay: {
        text: '命令日志按顺序记录了所有命令，包括撤销和重做。重放日志，得到的同样是 22。',
      },
      cost: {
        text: '命令是对象，所以可以排队、持久化或远程发送。如果不需要这些，直接调用方法即可。',
      },
    },
    remember: [
      '命令把请求封装成对象。',
      '命令可以排队、记录、重放和撤销。',
      '调用方与接收者解耦。',
    ],
    elsewhere: ['JDK：`Runnable`、`Callable`、`Executor.execute`'],
    topics: [{ name: '命令', also: ['命令模式', 'Runnable', '撤销与重做'], isOnMap: true }],
  },
  'pattern-state': {
    title: '状态模式：订单的生命周期',
    summary: '订单没有发货，就不能送达。',
    steps: {
      problem: {
        text: '订单依次经历已创建、已付款、已发货、已送达。如果用多个布尔值表示，就可能出现未付款却已发货的非法状态。',
      },
      guarded: {
        text: '**状态模式**规定每个状态能响应哪些事件。收到 pay 事件时款项还没到账，前置条件不满足，状态不变。',
      },
      paid: {
        text: '款项到账后，状态发生转换：先退出旧状态，再执行动作，最后进入新状态。',
      },
      refused: {
        text: '订单还没发货就收到 deliver 事件。当前状态不允许这种转换，于是抛出异常。',
      },
      cost: {
        text: '状态转换集中定义，省去了大量条件判断。如果只有两个状态，用布尔值即可。',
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
    title: '备忘录模式：不破坏封装的快照',
    summary: '管理者保存着账户的状态，却读不到它。',
    steps: {
      problem: {
        text: '管理者 caretaker 需要把账户恢复到之前的状态，但不应访问账户的内部数据。',
      },
      snapshot: {
        text: '账户是发起人，它先生成了一个快照，即**备忘录**。管理者只负责保管，看不到其中的内容。',
      },
      savepoint: {
        text: '保存点记录中间状态。回滚到保存点后，扣手续费被撤销，之前的修改仍然保留。',
      },
      restore: {
        text: '账户从备忘录恢复，余额回到最初的 10。',
      },
      cost: {
        text: '备忘录只能由创建它的账户使用，封装没有被破坏。但快照无法恢复已关闭的文件、连接等外部资源。',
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
