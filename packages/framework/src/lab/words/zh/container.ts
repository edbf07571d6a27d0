import type { LessonWords } from '@lockstep/patterns/lab'

/** The Chinese words of the experiments in `experiments/container.ts`. */
export const container: LessonWords = {
  'framework-get-bean': {
    title: '依赖注入（DI）：getBean 的全过程',
    summary: '商店需要库存，容器把两者都创建出来。',
    steps: {
      problem: {
        text: 'bean 是由容器（container）创建的对象。程序获取名为 shop 的 bean，而 shop 需要名为 stock 的 bean。',
      },
      missing: {
        text: 'shop 是单例（singleton）：所有调用者共用一个对象。所以 doGetBean 先调用 getSingleton，此时还找不到。',
      },
      instance: {
        text: '`createBean` 分三步，Spring 把它们写在 `doCreateBean` 中。第一步 `createBeanInstance` 调用构造器完成实例化（`instantiate`），此时属性还是空的。',
      },
      populate: {
        text: '第二步 populateBean 填充属性，这就是依赖注入（dependency injection）。它从工厂获取 stock，于是对 stock 执行同样的步骤。',
      },
      again: {
        text: '第三步 initializeBean 完成了 shop 的初始化。现在程序获取 stock。',
        ask: '工厂这次会创建几个对象？',
        answer: '一个也不创建。工厂保存着为 shop 创建的那个 stock。',
      },
      found: {
        text: 'getSingleton 找到了 stock。程序和 shop 使用同一个对象，而且都不必知道怎样创建它。',
      },
      inject: {
        text: 'stock 创建完毕，通过 setter 注入 shop。Spring 在 `applyPropertyValues` 和 `setPropertyValue` 中完成这一步。',
      },
    },
    remember: [
      '`getBean` 先查单例缓存，没有才创建。',
      '创建分三步：实例化、填充属性、初始化。',
      '每个依赖都会递归地触发一次 `getBean`。',
    ],
    elsewhere: [
      'Spring：`AbstractBeanFactory.doGetBean`、`AbstractAutowireCapableBeanFactory.doCreateBean`',
      'Spring：`InstantiationStrategy.instantiate`、`BeanWrapper.setPropertyValue`',
    ],
    topics: [
      {
        name: '依赖注入',
        also: ['DI', 'DI 时序图', '依赖注入时序图', 'getBean', 'Autowired'],
        isOnMap: true,
      },
      { name: 'doGetBean', also: ['getSingleton'], step: 'missing' },
      {
        name: 'createBean',
        also: ['doCreateBean', 'createBeanInstance', 'instantiate', '实例化'],
        step: 'instance',
      },
      { name: 'populateBean', also: ['属性填充'], step: 'populate' },
      { name: 'applyPropertyValues', also: ['setPropertyValue', '属性注入'], step: 'inject' },
    ],
  },
  'framework-bean-life': {
    title: 'Bean 的生命周期：从实例化到销毁',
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
    remember: [
      '顺序是：实例化、填充属性、Aware 回调、初始化、销毁。',
      '`BeanPostProcessor` 在初始化方法的前后各执行一次。',
      '`afterPropertiesSet` 先于自定义的初始化方法执行。',
    ],
    elsewhere: ['Spring：`InitializingBean`、`DisposableBean`、`@Bean(initMethod, destroyMethod)`'],
    topics: [
      { name: 'Bean 生命周期', also: ['生命周期', 'Bean 的生命周期', 'Aware'], isOnMap: true },
      {
        name: 'InitializingBean',
        also: ['afterPropertiesSet', '初始化方法', 'init-method'],
        step: 'init',
      },
      { name: 'BeanPostProcessor', also: ['后置处理器'], step: 'after' },
      { name: '销毁方法', also: ['destroy-method'], step: 'end' },
    ],
  },
  'framework-circle': {
    title: '循环依赖：Spring 的三级缓存',
    summary: '属性的循环依赖可以解决。构造器呢？',
    steps: {
      problem: {
        text: 'shop 需要 stock，stock 也需要 shop，这是循环依赖（circular dependency）。如果都等对方完成，就会永远等下去。',
      },
      third: {
        text: 'shop 已经实例化，但还没有填充属性。三级缓存 `singletonFactories` 保存一个能提前暴露它的对象工厂。',
      },
      second: {
        text: 'stock 需要 shop，于是对象工厂执行一次，必要时会创建代理。得到的早期引用移入二级缓存 `earlySingletonObjects`。',
      },
      first: {
        text: '两个 bean 都已完成，进入一级缓存 `singletonObjects`。Spring 会先放入 stock，Lockstep 则等整个循环都成功后才放入。',
      },
      constructors: {
        text: '现在每个 bean 都要把对方作为构造器的参数。',
        ask: '三级缓存也能解决这个循环吗？',
        answer: '不能。早期引用需要一个对象，而两个构造器都无法执行。',
        choices: { yes: '能', no: '不能' },
      },
      refused: {
        text: '三级缓存始终是空的，错误信息列出了循环的路径。其中一个 bean 必须改用属性注入或延迟注入。',
      },
    },
    remember: [
      '一级缓存存成品，二级缓存存早期引用，三级缓存存对象工厂。',
      '有了三级缓存，只有出现循环依赖时才需要提前创建代理。',
      '构造器注入的循环依赖无法解决。',
    ],
    elsewhere: [
      'Spring：`DefaultSingletonBeanRegistry`、`BeanCurrentlyInCreationException`',
      'Spring Boot 2.6 起默认禁止，需设置 `spring.main.allow-circular-references`',
    ],
    topics: [
      { name: '循环依赖', also: ['循环引用'], isOnMap: true },
      {
        name: '三级缓存',
        also: [
          'singletonObjects',
          'earlySingletonObjects',
          'singletonFactories',
          '早期引用',
          '提前暴露',
          'getEarlyBeanReference',
        ],
        step: 'third',
      },
    ],
  },
  'framework-refresh': {
    title: 'IoC 容器：refresh 的十二个步骤',
    summary: '上下文把 bean 定义变成运行中的服务器。',
    steps: {
      problem: {
        text: '所有组件就绪之前，服务器不能接收请求。应用上下文（application context）按固定的顺序启动这些组件。',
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
      singletons: {
        text: '第十一步创建所有非延迟的单例。所以缺少的依赖在启动时就会暴露。',
      },
      start: {
        text: '最后一步启动服务器，然后通知监听器：程序已经运行。',
      },
      close: {
        text: 'close 的顺序相反：先停止服务器，再销毁各个 bean。',
      },
    },
    remember: [
      '控制反转：对象的创建和装配交给容器。',
      '先注册 bean 定义，再注册后置处理器，最后创建单例。',
      '`refresh` 是一个有十二个步骤的模板方法。',
    ],
    elsewhere: [
      'Spring：`AbstractApplicationContext.refresh`、`AnnotationConfigApplicationContext`',
    ],
    topics: [
      {
        name: 'IoC',
        also: ['控制反转', 'IoC 容器', 'IoC 时序图', '时序图', '容器启动', 'refresh', 'Spring'],
        isOnMap: true,
      },
      {
        name: 'obtainFreshBeanFactory',
        also: ['BeanDefinition', 'bean 定义'],
        step: 'definitions',
      },
      {
        name: 'postProcessBeanFactory',
        also: ['BeanFactoryPostProcessor', 'invokeBeanFactoryPostProcessors'],
        step: 'processors',
      },
      { name: 'finishBeanFactoryInitialization', step: 'singletons' },
    ],
  },
}
