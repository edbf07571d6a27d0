import type { LessonWords } from '@lockstep/patterns/lab'

/** The Chinese words of the experiments in `experiments/patterns.ts`. */
export const patterns: LessonWords = {
  'framework-container-patterns': {
    title: 'Spring 中的设计模式：容器',
    summary: '八种模式在一个应用上下文中工作。',
    steps: {
      problem: {
        text: '容器由设计模式（design pattern）构成。每个场景在运行的代码中展示其中几种。bean 一列代表你自己的代码。',
      },
      template: {
        text: '模板方法模式（Template Method）：refresh 的步骤是固定的，你的代码填写其中的 onRefresh。',
      },
      factory: {
        text: '门面模式（Facade）：程序只依赖上下文，由它转发调用。工厂模式（Factory）：getBean 隐藏了 shop 的创建过程。',
      },
      singleton: {
        text: '单例模式（Singleton）：第二次调用从注册表得到同一个 shop。basket 的作用域则是 prototype。',
        ask: '两次调用会创建几个 basket？',
        answer: '每次调用都创建一个新的 basket。',
      },
      prototype: {
        text: '原型模式（Prototype）：一个定义是任意多个 basket 的样板。与经典的原型模式不同，容器并不复制对象。',
      },
      delegate: {
        text: '委派模式（Delegate）：server 需要名为 port 的 bean。这个工厂没有，于是交给父工厂。',
      },
      interpreter: {
        text: '解释器模式（Interpreter）：定义中写着文本 port + 1。容器对它求值，server 得到 81。',
      },
      observer: {
        text: '观察者模式（Observer）：程序发布事件，不依赖具体的监听器。',
      },
    },
    remember: [
      '创建 bean：工厂、单例、原型。',
      '运行容器：模板方法、门面、委派。',
      '事件用观察者，SpEL 用解释器。',
    ],
    elsewhere: [
      '建造者：`BeanDefinitionBuilder`',
      '迭代器：`CompositeIterator`',
      '享元：`ResolvableType` 的缓存',
    ],
    topics: [
      {
        name: 'Spring 中的设计模式',
        also: ['Spring 用到了哪些设计模式', '15 种设计模式', '十五种设计模式'],
      },
    ],
  },
  'framework-request-patterns': {
    title: 'Spring 中的设计模式：Web 请求',
    summary: '一个请求经过五种模式。',
    steps: {
      problem: {
        text: '客户端查询茶的价格。程序的分发器自己做得很少，工作由五种模式完成。',
      },
      chain: {
        text: '责任链模式（Chain of Responsibility）：两个拦截器依次看到请求，每一个都可以结束它。',
      },
      adapter: {
        text: '适配器模式（Adapter）：分发器只知道 handle。适配器把它转换成对 bean 的调用。',
      },
      proxy: {
        text: '代理模式（Proxy）：适配器看似直接调用 bean，其实持有的是代理，所以带有通知的拦截器先执行。',
      },
      decorator: {
        text: '装饰器模式（Decorator）：这个 bean 是一个缓存，包装着方法相同的另一个缓存，只增加了容量限制。',
        ask: '响应可以是 JSON 或 CSV。由哪一方选择？',
        answer: '客户端通过请求头 Accept 来选择。',
        choices: { shop: 'bean 本身', client: '客户端' },
      },
      strategy: {
        text: '策略模式（Strategy）：每种格式有一个转换器，由请求选择其一。增加格式不需要修改任何 bean。',
      },
    },
    remember: [
      '拦截器组成责任链。',
      '适配器调用处理器，代理织入通知。',
      '缓存用装饰器，消息转换器用策略。',
    ],
    elsewhere: [
      'Spring：`HandlerExecutionChain`、`HandlerAdapter`、`TransactionAwareCacheDecorator`、`HttpMessageConverter`',
    ],
    topics: [
      { name: 'Spring MVC 中的设计模式', also: ['HandlerInterceptor', 'HttpMessageConverter'] },
    ],
  },
}
