import type { LessonWords } from '@lockstep/patterns/lab'

/** The Chinese words of the experiments in `experiments/advice.ts`. */
export const advice: LessonWords = {
  'framework-auto-proxy': {
    title: 'AOP：bean 的代理是怎样创建的',
    summary: '程序要的是商店，得到的却是另一个对象。',
    steps: {
      problem: {
        text: '每次销售都要写日志，但商店不应该关心这件事。切面（aspect）保存这些附加的代码，称为通知（advice）。',
      },
      usual: {
        text: 'shop 和其他 bean 一样初始化：Aware 方法、初始化前处理、初始化方法。此时还没有代理。',
      },
      advisors: {
        text: '自动代理创建器是一个后置处理器。它用切点（pointcut）逐个匹配方法，对应 Spring 的 `canApply`。只有 `sell` 得到通知。',
      },
      proxy: {
        text: '`createAopProxy` 选择代理的种类，Spring 经由 `createProxy` 和 `getProxy` 走到这一步。从此，shop 的使用者得到的都是这个代理。',
      },
      clock: {
        text: 'clock 没有名为 sell 的方法。',
        ask: '程序会得到什么？',
        answer: '得到 clock 本身。wrapIfNecessary 没有找到通知。',
        choices: { proxy: '代理', bean: 'clock 本身' },
      },
      plain: {
        text: '没有通知的 bean 就没有代理，调用它没有额外的开销。',
      },
    },
    remember: [
      '代理由 `BeanPostProcessor` 在初始化之后创建。',
      '只有被切点匹配到的 bean 才有代理。',
      '容器对外提供的是代理，而不是原始对象。',
    ],
    elsewhere: [
      'Spring：`AbstractAutoProxyCreator`、`AopUtils.canApply`、`DefaultAopProxyFactory`',
    ],
    topics: [
      {
        name: 'AOP',
        also: ['面向切面编程', 'AOP 时序图', '切面', '通知', '自动代理'],
        isOnMap: true,
      },
      {
        name: 'initializeBean',
        also: [
          'invokeInitMethods',
          '初始化前',
          'postProcessBeforeInitialization',
          'applyBeanPostProcessorsBeforeInitialization',
        ],
        step: 'usual',
      },
      {
        name: 'wrapIfNecessary',
        also: [
          'findEligibleAdvisors',
          'canApply',
          '切点',
          '初始化后',
          'postProcessAfterInitialization',
          'applyBeanPostProcessorsAfterInitialization',
        ],
        step: 'advisors',
      },
      { name: 'createAopProxy', also: ['createProxy', 'getProxy', '创建代理'], step: 'proxy' },
    ],
  },
  'framework-proxied-call': {
    title: '代理调用：AOP 的拦截器链',
    summary: '通知围绕方法执行，两种代理都是如此。',
    steps: {
      problem: {
        text: '一个切面为商店的所有方法提供两个通知（advice）。程序持有商店的代理，并卖出三件商品。',
      },
      chain: {
        text: '调用从 `invoke` 进入，在 CGLIB 中则是 `intercept`。Spring 在这里获取该方法的通知，组成拦截器链。`proceed(0)` 执行第一个拦截器。',
      },
      proceed: {
        text: '环绕通知调用 proceed，下一个拦截器才会执行。如果不调用，目标方法就不会执行。',
      },
      target: {
        text: '拦截器链执行到末尾，开始执行目标方法 sell。它会自调用 price。',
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
    remember: [
      '每个通知都是链上的一个拦截器。',
      '`proceed` 执行下一个拦截器，最后执行目标方法。',
      '自调用不经过代理。',
    ],
    elsewhere: [
      'Spring：`JdkDynamicAopProxy.invoke`、`DynamicAdvisedInterceptor.intercept`、`ReflectiveMethodInvocation.proceed`',
    ],
    topics: [
      {
        name: '代理调用',
        also: [
          '代理调用时序图',
          '拦截器链',
          'invoke',
          'intercept',
          '获取通知',
          'getInterceptorsAndDynamicInterceptionAdvice',
        ],
        step: 'chain',
      },
      { name: 'proceed', also: ['环绕通知', 'ReflectiveMethodInvocation'], step: 'proceed' },
    ],
  },
}
