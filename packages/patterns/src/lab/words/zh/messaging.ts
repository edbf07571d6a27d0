import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/messaging.ts`. */
export const messaging: LessonWords = {
  'pattern-mediator': {
    title: '中介者模式：服务注册中心',
    summary: '服务实例下线后，客户端不再调用它。',
    steps: {
      problem: {
        text: '服务 store 有 n1、n2 两个实例。如果客户端把地址写死，实例宕机后仍会继续调用它。',
      },
      register: {
        text: '**中介者**就是注册中心。每个实例注册自己的地址，获得一秒的租约，租约期内视为在线。',
      },
      pick: {
        text: '客户端通过注册中心发现服务，先后得到 n1 和 n2，实现了轮询负载均衡。',
      },
      silent: {
        text: 'n2 按时续约。n1 没有续约，租约过期。',
        ask: '客户端下一次会得到哪个实例？',
        answer: '注册中心通知监听者 n1 已下线，并向客户端返回 n2。',
        choices: { n1: 'n1', n2: 'n2' },
      },
      cost: {
        text: '客户端和服务实例都只依赖注册中心，网状依赖变成了星形。同一进程内的简单协作，直接传参即可。',
      },
    },
    remember: [
      '同事对象只依赖中介者，彼此之间解耦。',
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
    title: '解释器模式：用表达式描述规则',
    summary: '商店修改规则，却不用修改程序。',
    steps: {
      problem: {
        text: '商店的包邮规则经常变化。如果硬编码，每次调整都要改代码、重新发布。',
      },
      first: {
        text: '**解释器模式**把规则写成表达式：总额超过 50，或者是会员。这单总额是 99，短路求值，不再判断后半部分。',
      },
      second: {
        text: '下一单总额只有 20，于是继续判断 Ada 是不是会员，结果为真。',
      },
      safe: {
        text: '外部传入的表达式可能带有注入攻击。解释器只允许读取数据和调用指定的函数，其余一律拒绝。',
      },
      cost: {
        text: '规则需要在运行时配置，才适合用解释器。固定的逻辑直接写成代码，性能更好，也有类型检查。',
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
    summary: '发布者只管发布事件，不关心有哪些订阅者。',
    steps: {
      problem: {
        text: '多个模块都关心 Leader 的变化。如果由节点逐个调用，每新增一个模块都要修改节点的代码。',
      },
      hears: {
        text: '**观察者模式**中，节点只向事件总线发布事件，由总线通知各个监听器。log 的优先级最高，最先收到。',
      },
      broken: {
        text: '第二个监听器抛出异常，而第三个监听器 welcome 还没有收到通知。',
        ask: 'welcome 会收到这个事件吗？',
        answer: '总线先调用所有监听器，然后才向节点报告错误。',
        choices: { yes: '会', no: '不会' },
      },
      once: {
        text: '节点再次发布事件，新的 Leader 是 n2。welcome 是一次性订阅，不会再收到通知。',
      },
      cost: {
        text: '新增监听器不用修改发布者，两者解耦。代价是调用关系不再直观；只有一个接收方时，直接调用即可。',
      },
    },
    remember: [
      '被观察者发布事件，不依赖具体的观察者。',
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
