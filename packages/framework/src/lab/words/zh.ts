import type { en } from './en.ts'

/** The same words in Chinese. */
export const zh: typeof en = {
  'framework-get-bean': {
    title: 'getBean：从名字到对象',
    summary: '商店需要库存，容器把两者都创建出来。',
    steps: {
      problem: {
        text: 'bean 是由容器（container）创建的对象。程序要名为 shop 的 bean，而 shop 需要名为 stock 的 bean。',
      },
      missing: {
        text: 'shop 是单例（singleton）：所有调用者共用一个对象。所以 doGetBean 先调用 getSingleton，此时还找不到。',
      },
      instance: {
        text: 'createBean 分三步。第一步 createBeanInstance 创建对象，此时对象的属性还是空的。',
      },
      populate: {
        text: '第二步 populateBean 填充属性，这就是依赖注入（dependency injection）。它向工厂要 stock，于是对 stock 执行同样的步骤。',
      },
      again: {
        text: '第三步 initializeBean 完成了 shop 的初始化。现在程序要 stock。',
        ask: '工厂这次会创建几个对象？',
        answer: '一个也不创建。工厂保存着为 shop 创建的那个 stock。',
      },
      found: {
        text: 'getSingleton 找到了 stock。程序和 shop 使用同一个对象，而且都不必知道怎样创建它。',
      },
    },
  },
  'framework-bean-life': {
    title: 'bean 的生命周期',
    summary: '一个连接池被创建、打开，最后关闭。',
    steps: {
      problem: {
        text: '连接池要先知道大小才能打开，最后还必须关闭。容器在生命周期（lifecycle）的恰当时刻调用每一步。',
      },
      made: {
        text: '后置处理器（post-processor）能看到每个 bean，还可以提供替代对象。这次它没有提供，所以容器创建连接池并设置大小。',
      },
      aware: {
        text: 'Aware 方法把名字和工厂告诉连接池。',
        ask: 'Aware 方法之后执行什么？',
        answer: '后置处理器先执行。这样它能在 bean 开始工作之前做好准备。',
        choices: { processor: '后置处理器', pool: '连接池的初始化方法' },
      },
      init: {
        text: '先执行 afterPropertiesSet，再执行 bean 定义中指定的初始化方法。此时所有属性都已填好。',
      },
      after: {
        text: '后置处理器看到初始化完毕的连接池。它可以在这里返回另一个对象，比如代理（proxy）。',
      },
      end: {
        text: '工厂关闭时，先通知后置处理器，再调用销毁方法。容器从不销毁原型（prototype）bean。',
      },
    },
  },
  'framework-circle': {
    title: '三级缓存：互相依赖的 bean',
    summary: '属性的循环依赖可以解决。构造器呢？',
    steps: {
      problem: {
        text: 'shop 需要 stock，stock 也需要 shop，这是循环依赖（circular dependency）。如果都等对方完成，就会永远等下去。',
      },
      third: {
        text: 'shop 已经实例化，但还没有属性。容器保存一个能提前暴露它的函数。这就是第三级缓存。',
      },
      second: {
        text: 'stock 要 shop。这个函数只执行一次，需要时会创建代理。第二级缓存保存这个早期引用（early reference）。',
      },
      first: {
        text: '两个 bean 都已完成，并且互相持有。它们进入第一级缓存，所有调用者都从那里获取。',
      },
      constructors: {
        text: '现在每个 bean 都要把对方作为构造器的参数。',
        ask: '三级缓存也能解决这个循环吗？',
        answer: '不能。早期引用需要一个对象，而两个构造器都无法执行。',
        choices: { yes: '能', no: '不能' },
      },
      refused: {
        text: '容器拒绝创建，并在错误中列出循环的路径。其中一个 bean 必须改用属性注入或延迟注入。',
      },
    },
  },
  'framework-refresh': {
    title: 'refresh：程序分十二步启动',
    summary: '上下文把 bean 定义变成运行中的服务器。',
    steps: {
      problem: {
        text: '所有部件就绪之前，服务器不能接收请求。应用上下文（application context）按固定的顺序启动这些部件。',
      },
      definitions: {
        text: '上下文读取 bean 定义（bean definition）。定义只说明怎样创建 bean。接下来两步加入环境和作用域（scope）。',
      },
      processors: {
        text: '工厂后置处理器可以修改定义。随后注册 bean 后置处理器，这样它们能看到之后的所有 bean。',
      },
      ready: {
        text: '消息源、事件和监听器都已就绪。十二步已经完成了十步。',
        ask: '服务器已经存在了吗？',
        answer: '还不存在。前十步只是在准备容器。',
        choices: { yes: '存在', no: '不存在' },
      },
      singletons: { text: '第十一步创建所有非延迟的单例。所以缺少的依赖在启动时就会暴露。' },
      start: { text: '最后一步启动服务器，然后通知监听器：程序已经运行。' },
      close: { text: 'close 的顺序相反：先停止服务器，再销毁各个 bean。' },
    },
  },
  'framework-auto-proxy': {
    title: '自动代理：bean 怎样得到代理',
    summary: '程序要的是商店，得到的却是另一个对象。',
    steps: {
      problem: {
        text: '每次销售都要写日志，但商店不应该关心这件事。切面（aspect）保存这些附加的代码，称为通知（advice）。',
      },
      usual: {
        text: 'shop 和其他 bean 一样初始化：Aware 方法、初始化前处理、初始化方法。此时还没有代理。',
      },
      advisors: {
        text: '自动代理创建器是一个后置处理器。它用每个切面的切点（pointcut）检查每个方法。只有 sell 得到通知。',
      },
      proxy: {
        text: '创建器根据配置选择代理的种类。从此以后，容器交给 shop 使用者的都是这个代理。',
      },
      clock: {
        text: 'clock 没有名为 sell 的方法。',
        ask: '程序会得到什么？',
        answer: '得到 clock 本身。wrapIfNecessary 没有找到通知。',
        choices: { proxy: '代理', bean: 'clock 本身' },
      },
      plain: { text: '没有通知的 bean 就没有代理，调用它没有额外的开销。' },
    },
  },
  'framework-proxied-call': {
    title: '拦截器：调用经过整条链',
    summary: '通知围绕方法执行，两种代理都是如此。',
    steps: {
      problem: {
        text: '一个切面为商店的所有方法提供两个通知（advice）。程序持有商店的代理，并卖出三件商品。',
      },
      chain: {
        text: '代理找到这个方法的拦截器链（interceptor chain）。每个通知是一个拦截器，proceed(0) 执行第一个。',
      },
      proceed: {
        text: '环绕通知调用 proceed，下一个拦截器才会执行。如果不调用，商店就收不到这次调用。',
      },
      target: {
        text: '拦截器已经用完，于是在商店上执行 sell。它要调用自己的方法 price。',
        ask: 'price 也会得到通知吗？',
        answer: '不会。这是自调用（self-invocation），不经过代理。',
        choices: { yes: '会', no: '不会' },
      },
      back: {
        text: '结果沿着所有拦截器返回。请记住对 price 的调用：即使这个方法声明了事务，事务也不会开启。',
      },
      subclass: {
        text: '第二个代理是子类的对象，与 CGLIB 相同。调用过程完全一样，但子类不能覆盖 final 方法。',
      },
    },
  },
  'framework-dispatch': {
    title: 'Web 请求的处理过程',
    summary: '同一个分发器处理一个正常请求和一个出错的请求。',
    steps: {
      problem: {
        text: '浏览器请求 /tea。商店的方法不了解路径和 HTML。分发器（DispatcherServlet）位于两者之间。',
      },
      mapping: {
        text: '处理器映射（handler mapping）找到这个路径的处理器。处理器和所有拦截器组成执行链（execution chain）。',
      },
      adapter: {
        text: '拦截器放行了请求。处理器适配器（handler adapter）从路径中取出名字，再调用方法。',
      },
      render: {
        text: '返回值指定了一个视图（view）。postHandle 之后，分发器渲染这个视图。最后执行 afterCompletion。',
      },
      error: {
        text: '第二个请求要的是 cake，方法抛出了异常。',
        ask: '拦截器的哪些方法还会执行？',
        answer: '只有 afterCompletion。postHandle 需要处理结果。',
        choices: {
          both: 'postHandle 和 afterCompletion',
          last: '只有 afterCompletion',
          none: '都不执行',
        },
      },
      resolved: {
        text: '异常解析器（exception resolver）选择了另一个视图，状态码是 404。清理工作应放在 afterCompletion 中，因为两种情况下它都会执行。',
      },
    },
  },
  'framework-two-caches': {
    title: '两级缓存：谁看到哪个价格？',
    summary: '两个 SQL 会话读取价格，其中一个修改了它。',
    steps: {
      problem: {
        text: '会话（session）a 和 b 读取茶的价格。每个会话有自己的一级缓存（first-level cache），图中画在同一列。两者共用二级缓存（second-level cache）。',
      },
      order: {
        text: '查询依次访问二级缓存、一级缓存和数据库。两级缓存都是空的，所以由数据库回答。',
      },
      first: { text: '会话 a 再次查询。它的一级缓存给出结果，没有访问数据库。' },
      other: {
        text: '会话 a 还没有提交。现在会话 b 执行同样的查询。',
        ask: '结果会来自哪里？',
        answer: '来自数据库。提交之前，一个会话的结果只属于它自己。',
        choices: { first: '一级缓存', second: '二级缓存', database: '数据库' },
      },
      publish: { text: '会话 b 提交。直到这时，它的结果才写入二级缓存。' },
      second: { text: '会话 b 把价格改成了 6，但还可能回滚。所以二级缓存给会话 a 的仍然是 5。' },
      clear: {
        text: '会话 b 提交，并清空二级缓存。数据库中的价格是 6。',
        ask: '会话 a 接下来会读到哪个价格？',
        answer: '读到 5。其他会话不能清空它的一级缓存，所以会话应当尽量短。',
      },
      fresh: {
        text: '会话 a 提交时清空了一级缓存，于是读到 6。MyBatis 会在这次提交时把旧的 5 写入二级缓存，Lockstep 则丢弃它。',
      },
    },
  },
  'framework-container-patterns': {
    title: '容器中的设计模式',
    summary: '八种模式在一个应用上下文中工作。',
    steps: {
      problem: {
        text: '容器由设计模式（design pattern）构成。每个场景在运行的代码中展示其中几种。bean 一列代表你自己的代码。',
      },
      template: {
        text: '模板方法模式（Template Method）：refresh 的步骤是固定的，你的代码填写其中的 onRefresh。',
      },
      factory: {
        text: '门面模式（Facade）：程序只认识上下文，由它转交调用。工厂模式（Factory）：getBean 隐藏了 shop 的创建过程。',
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
      observer: { text: '观察者模式（Observer）：程序发布事件，却不必认识监听器。' },
    },
  },
  'framework-request-patterns': {
    title: 'Web 请求中的设计模式',
    summary: '一个请求经过五种模式。',
    steps: {
      problem: { text: '客户端查询茶的价格。程序的分发器自己做得很少，工作由五种模式完成。' },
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
  },
}

/** The titles of the scenes in the diagrams. */
export const phrases: readonly (readonly [english: string, chinese: string])[] = [
  ['the program asks for the stock', '程序要 stock'],
  ['a circle of properties', '属性的循环依赖'],
  ['a circle of constructors', '构造器的循环依赖'],
  ['a bean without advice', '没有通知的 bean'],
  ['a proxy of the kind interface', '基于接口的代理'],
  ['a proxy of the kind subclass', '基于子类的代理'],
  ['the handler throws', '处理器抛出异常'],
  ['a reads twice', 'a 读取两次'],
  ['b reads, and then commits', 'b 读取，然后提交'],
  ['b changes the price', 'b 修改价格'],
  ['a reads before and after its own commit', 'a 在自己提交前后各读一次'],
  ['template method', '模板方法'],
  ['facade, factory and singleton', '门面、工厂和单例'],
  ['prototype', '原型'],
  ['delegate and interpreter', '委派和解释器'],
  ['observer', '观察者'],
]
