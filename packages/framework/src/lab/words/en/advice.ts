import type { LessonWords } from '@lockstep/patterns/lab'

/** The words of the experiments in `experiments/advice.ts`. */
export const advice: LessonWords = {
  'framework-auto-proxy': {
    title: 'AOP: how a bean gets its proxy',
    summary: 'The program asks for a shop, and gets another object.',
    steps: {
      problem: {
        text: 'Every sale needs a line in a log, and the shop should not know this. An aspect has the extra code, which is called advice.',
      },
      usual: {
        text: 'The shop is initialized like every bean: aware methods, post-processors, init methods. No proxy exists yet.',
      },
      advisors: {
        text: "The auto-proxy creator is a post-processor. It tests the pointcut on each method, as Spring's `canApply` does. Only `sell` gets advice.",
      },
      proxy: {
        text: '`createAopProxy` chooses the kind of proxy. Spring reaches it through `createProxy` and `getProxy`. From now on, all users of the shop get this proxy.',
      },
      clock: {
        text: 'The clock has no method called sell.',
        ask: 'What will the program get?',
        answer: 'The program gets the clock itself. wrapIfNecessary finds no advice.',
        choices: { proxy: 'A proxy', bean: 'The clock itself' },
      },
      plain: {
        text: 'A bean without advice has no proxy. Its calls cost nothing extra.',
      },
    },
    remember: [
      'A `BeanPostProcessor` creates the proxy after initialization.',
      'Only a bean that a pointcut matches gets a proxy.',
      'The container hands out the proxy in place of the bean.',
    ],
    elsewhere: [
      'Spring: `AbstractAutoProxyCreator`, `AopUtils.canApply`, `DefaultAopProxyFactory`',
    ],
    topics: [
      {
        name: 'AOP',
        also: [
          'aspect-oriented programming',
          'AOP sequence diagram',
          'aspect',
          'advice',
          'auto-proxy',
        ],
        isOnMap: true,
      },
      {
        name: 'initializeBean',
        also: [
          'invokeInitMethods',
          'before-initialization',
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
          'pointcut',
          'after-initialization',
          'postProcessAfterInitialization',
          'applyBeanPostProcessorsAfterInitialization',
        ],
        step: 'advisors',
      },
      { name: 'createAopProxy', also: ['createProxy', 'getProxy'], step: 'proxy' },
    ],
  },
  'framework-proxied-call': {
    title: 'Proxied call: the AOP interceptor chain',
    summary: 'Advice runs around a method, with both kinds of proxies.',
    steps: {
      problem: {
        text: 'An aspect has two pieces of advice for all methods of a shop. The program holds a proxy of the shop, and sells three items.',
      },
      chain: {
        text: "The call enters by `invoke`, which CGLIB calls `intercept`. Spring fetches the method's advice here. Each piece is one interceptor, and `proceed(0)` runs the first.",
      },
      proceed: {
        text: 'The around advice calls proceed, and so the next interceptor runs. Without this call, the shop would never hear of the sale.',
      },
      target: {
        text: 'No interceptor is left, so sell runs on the shop. It calls its own method price.',
        ask: 'Will the advice run for price too?',
        answer: 'It will not. The shop calls itself, and this call does not pass the proxy.',
        choices: { yes: 'Yes', no: 'No' },
      },
      back: {
        text: 'The result goes back through all interceptors. Remember the call of price: a transaction on that method would not begin either.',
      },
      subclass: {
        text: 'The second proxy is an object of a subclass, as in CGLIB. The calls are the same. But a subclass cannot replace a final method.',
      },
    },
    remember: [
      'Each piece of advice is one interceptor in a chain.',
      '`proceed` runs the next interceptor, and finally the target method.',
      'A self-invocation bypasses the proxy.',
    ],
    elsewhere: [
      'Spring: `JdkDynamicAopProxy.invoke`, `DynamicAdvisedInterceptor.intercept`, `ReflectiveMethodInvocation.proceed`',
    ],
    topics: [
      {
        name: 'Proxied call',
        also: [
          'interceptor chain',
          'invoke',
          'intercept',
          'fetching the advice',
          'getInterceptorsAndDynamicInterceptionAdvice',
        ],
        step: 'chain',
      },
      { name: 'proceed', also: ['around advice', 'ReflectiveMethodInvocation'], step: 'proceed' },
    ],
  },
}
