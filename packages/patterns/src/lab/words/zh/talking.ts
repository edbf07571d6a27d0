import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/talking.ts`. */
export const talking: LessonWords = {
  'pattern-mediator': {
    title: '中介者模式：服务注册中心',
    summary: '一台机器没有了消息，客户端就不再调用它。',
    steps: {
      problem: {
        text: '商店服务运行在两台机器 n1 和 n2 上。如果客户端自己保存地址，机器消失后还会继续调用它。',
      },
      register: {
        text: '这里的中介者（Mediator）是注册中心。每台机器把地址告诉它，并得到一秒的租约（lease）：在这一秒内算作在线。',
      },
      pick: {
        text: '客户端向注册中心要一个商店服务，先得到 n1，再得到 n2。这样两台机器分担工作。',
      },
      silent: {
        text: 'n2 及时续约。n1 没有消息，它的租约到期了。',
        ask: '客户端下一次会得到哪台机器？',
        answer: '注册中心通知监听者 n1 已下线，并把 n2 给客户端。',
        choices: { n1: 'n1', n2: 'n2' },
      },
      cost: {
        text: '客户端和机器只认识注册中心，彼此并不认识。在同一个程序里，把对象作为参数传入就行。',
      },
    },
    remember: [
      '同事对象只认识中介者，彼此互不依赖。',
      '网状依赖变成星形依赖。',
      '中介者自身可能变得臃肿，成为瓶颈。',
    ],
    elsewhere: ['JDK：`Timer`', '注册中心：Eureka、Nacos、ZooKeeper'],
    topics: [
      { name: '中介者', also: ['中介者模式', '调停者'] },
      { name: '注册中心', also: ['服务注册', '服务发现'], step: 'register' },
    ],
  },
  'pattern-interpreter': {
    title: '解释器模式：写成文本的条件',
    summary: '商店修改规则，却不用修改程序。',
    steps: {
      problem: {
        text: '商店决定哪些订单免运费，而且经常修改规则。如果规则写在代码里，每次修改都要找程序员。',
      },
      first: {
        text: '解释器模式（Interpreter）让规则成为文本：总额超过 50，或者是会员。这里总额是 99，所以只看前一半就够了。',
      },
      second: {
        text: '下一个订单的总额只有 20。于是表达式再问 Ada 是不是会员，她是。',
      },
      safe: {
        text: '来自外部的文本可能是攻击。表达式只能读取数据、调用给定的函数，其他一律拒绝。',
      },
      cost: {
        text: '规则由人在程序运行时编写，才适合用这个模式。在自己的代码里，TypeScript 更快，也能发现更多错误。',
      },
    },
    remember: [
      '把小型语言的句子解析成语法树。',
      '每种节点都有自己的求值规则。',
      '对来自外部的表达式，必须限制它能访问的内容。',
    ],
    elsewhere: ['JDK：`Pattern`', 'Spring：`SpelExpressionParser`'],
    topics: [{ name: '解释器', also: ['解释器模式', 'SpEL', '表达式'] }],
  },
  'pattern-observer': {
    title: '观察者模式：一个出错，其他照样收到',
    summary: '节点发布消息，却不认识听消息的人。',
    steps: {
      problem: {
        text: '程序的许多部分都想知道新的领导者。如果节点自己逐个调用，每增加一个部分都要修改节点。',
      },
      hears: {
        text: '在观察者模式（Observer）中，节点只通知事件总线，由总线调用监听器。log 的优先级最高，所以最先收到。',
      },
      broken: {
        text: '第二个监听器出错了。第三个监听器 welcome 还在等待。',
        ask: 'welcome 会收到这个事件吗？',
        answer: '总线先调用所有监听器，然后才向节点报告错误。',
        choices: { yes: '会', no: '不会' },
      },
      once: {
        text: '节点发布下一个领导者 n2。welcome 只订阅了一次事件，所以总线不再调用它。',
      },
      cost: {
        text: '增加监听器不用修改节点。但是从节点的代码里看不出谁会收到事件，所以只有一个接收者时，直接调用它。',
      },
    },
    remember: [
      '被观察者发布事件，不必认识观察者。',
      '一个观察者出错，不应影响其他观察者。',
      '观察者不取消订阅，会造成内存泄漏。',
    ],
    elsewhere: ['Spring：`ApplicationListener`、`@EventListener`', 'Guava：`EventBus`'],
    topics: [
      {
        name: '观察者',
        also: ['观察者模式', '发布订阅', '发布-订阅', '监听器', '事件总线'],
        isOnMap: true,
      },
    ],
  },
}
