import type { LessonWords } from '@lockstep/patterns/lab'

/** The words of the experiments in `experiments/container.ts`. */
export const container: LessonWords = {
  'framework-get-bean': {
    title: 'Dependency injection (DI): getBean, step by step',
    summary: 'A shop needs a stock, and the container makes both.',
    steps: {
      problem: {
        text: 'A bean is an object that a container makes. The program asks for the bean shop, and the shop needs the bean stock.',
      },
      missing: {
        text: 'The shop is a singleton: all callers share one object. So doGetBean first asks getSingleton, which finds nothing yet.',
      },
      instance: {
        text: '`createBean` has three steps, which Spring keeps in `doCreateBean`. First, `createBeanInstance` instantiates the shop by its constructor. Its properties are still empty.',
      },
      populate: {
        text: 'The second step, populateBean, fills the properties. It asks the factory for the stock, so the same steps begin for the stock.',
      },
      again: {
        text: 'The third step, initializeBean, has finished the shop. Now the program asks for the stock.',
        ask: 'How many objects will the factory make now?',
        answer: 'The factory makes no object. It has kept the stock that it made for the shop.',
      },
      found: {
        text: 'getSingleton finds the stock. The program and the shop use the same object, and neither knows how to make it.',
      },
      inject: {
        text: 'The stock is finished, and the setter of the shop gets it. This is the injection. Spring does it in `applyPropertyValues` and `setPropertyValue`.',
      },
    },
    remember: [
      '`getBean` looks in the singleton cache before it creates anything.',
      'Creation has three steps: instantiate, populate, initialize.',
      'Each dependency is another, recursive `getBean`.',
    ],
    elsewhere: [
      'Spring: `AbstractBeanFactory.doGetBean`, `AbstractAutowireCapableBeanFactory.doCreateBean`',
      'Spring: `InstantiationStrategy.instantiate`, `BeanWrapper.setPropertyValue`',
    ],
    topics: [
      {
        name: 'Dependency injection',
        also: ['DI', 'DI sequence diagram', 'getBean', 'Autowired'],
        isOnMap: true,
      },
      { name: 'doGetBean', also: ['getSingleton'], step: 'missing' },
      {
        name: 'createBean',
        also: ['doCreateBean', 'createBeanInstance', 'instantiate', 'instantiation'],
        step: 'instance',
      },
      { name: 'populateBean', step: 'populate' },
      {
        name: 'applyPropertyValues',
        also: ['setPropertyValue', 'setter injection'],
        step: 'inject',
      },
    ],
  },
  'framework-bean-life': {
    title: 'Bean life cycle: from instantiation to destruction',
    summary: 'A pool of connections is made, opened and closed.',
    steps: {
      problem: {
        text: 'A pool of connections needs its size before it opens, and must close at the end. The container calls each step at the right time.',
      },
      made: {
        text: 'A post-processor sees every bean, and could have given a substitute. It did not, so the container makes the pool and sets its size.',
      },
      aware: {
        text: 'The aware methods tell the pool its name and its factory.',
        ask: 'What runs after the aware methods?',
        answer:
          'The post-processor runs first. So it can prepare a bean before the bean starts its work.',
        choices: { processor: 'The post-processor', pool: 'The init method of the pool' },
      },
      init: {
        text: 'afterPropertiesSet runs, and then the init method that the definition names. Both can rely on all properties.',
      },
      after: {
        text: 'The post-processor sees the finished pool. It may return another object here, such as a proxy.',
      },
      end: {
        text: 'When the factory closes, it tells the post-processor and calls the destroy method. The container never destroys a prototype.',
      },
    },
    remember: [
      'The order is: instantiate, populate, aware methods, initialize, destroy.',
      'A `BeanPostProcessor` runs before and after the init methods.',
      '`afterPropertiesSet` runs before the custom init method.',
    ],
    elsewhere: ['Spring: `InitializingBean`, `DisposableBean`, `@Bean(initMethod, destroyMethod)`'],
    topics: [
      { name: 'Bean life cycle', also: ['life cycle', 'bean lifecycle', 'Aware'], isOnMap: true },
      {
        name: 'InitializingBean',
        also: ['afterPropertiesSet', 'init method', 'init-method'],
        step: 'init',
      },
      { name: 'BeanPostProcessor', also: ['post-processor'], step: 'after' },
      { name: 'Destroy method', also: ['destroy-method'], step: 'end' },
    ],
  },
  'framework-circle': {
    title: "Circular dependencies: Spring's three-level cache",
    summary: 'A cycle of properties resolves. What about constructors?',
    steps: {
      problem: {
        text: 'The shop needs the stock, and the stock needs the shop. If each waited for the finished other bean, both would wait for ever.',
      },
      third: {
        text: "The shop exists now, without its property. The level 3 cache, Spring's `singletonFactories`, keeps a function that can hand it out early.",
      },
      second: {
        text: 'The stock has asked for the shop. The function ran once, and could have created a proxy. Its result moves to level 2, `earlySingletonObjects`.',
      },
      first: {
        text: 'Both beans are finished, and are in level 1, `singletonObjects`. Spring moves the stock there first. Lockstep waits until the whole cycle has succeeded.',
      },
      constructors: {
        text: 'Now each bean wants the other one as a parameter of its constructor.',
        ask: 'Can the three caches resolve this cycle too?',
        answer: 'They cannot. An early reference needs an object, and no constructor can run.',
        choices: { yes: 'Yes', no: 'No' },
      },
      refused: {
        text: 'The caches stayed empty, and the error shows the cycle. One bean must take the other one as a property, or lazily.',
      },
    },
    remember: [
      'Level 1 holds finished beans, level 2 early references, and level 3 their factories.',
      'Level 3 exists so that an early proxy is created only if a cycle needs it.',
      'A cycle of constructors cannot be resolved.',
    ],
    elsewhere: [
      'Spring: `DefaultSingletonBeanRegistry`, `BeanCurrentlyInCreationException`',
      'Spring Boot 2.6 and later: off unless `spring.main.allow-circular-references` is set',
    ],
    topics: [
      {
        name: 'Circular dependency',
        also: ['circular dependencies', 'circular reference', 'dependency cycle'],
        isOnMap: true,
      },
      {
        name: 'Three-level cache',
        also: [
          'three caches',
          'singletonObjects',
          'earlySingletonObjects',
          'singletonFactories',
          'early reference',
          'getEarlyBeanReference',
        ],
        step: 'third',
      },
    ],
  },
  'framework-refresh': {
    title: 'IoC container: refresh in twelve steps',
    summary: 'A context turns definitions into a running server.',
    steps: {
      problem: {
        text: 'A server must not take requests before all its parts exist. An application context starts the parts in a fixed order.',
      },
      definitions: {
        text: 'The context reads the definitions. A definition only says how to make a bean. The next two steps add the environment and the scopes.',
      },
      processors: {
        text: 'A factory post-processor may change the definitions. Then the bean post-processors are registered, so that they see all later beans.',
      },
      ready: {
        text: 'Texts, events and listeners are ready. Ten of the twelve steps are done.',
        ask: 'Does the server exist already?',
        answer: 'It does not. The first ten steps only prepare the container.',
        choices: { yes: 'Yes', no: 'No' },
      },
      singletons: {
        text: 'The eleventh step makes all singletons that are not lazy. So a missing dependency shows at the start.',
      },
      start: {
        text: 'The last step starts the server. Then the listeners hear that the program runs.',
      },
      close: {
        text: 'close goes the other way. It stops the server before it destroys any bean.',
      },
    },
    remember: [
      'Inversion of control: the container creates and wires the objects.',
      'Definitions come first, then post-processors, then singletons.',
      '`refresh` is a template method with twelve steps.',
    ],
    elsewhere: [
      'Spring: `AbstractApplicationContext.refresh`, `AnnotationConfigApplicationContext`',
    ],
    topics: [
      {
        name: 'IoC',
        also: [
          'inversion of control',
          'IoC container',
          'IoC sequence diagram',
          'sequence diagrams',
          'refresh',
          'Spring',
        ],
        isOnMap: true,
      },
      { name: 'obtainFreshBeanFactory', also: ['BeanDefinition'], step: 'definitions' },
      {
        name: 'postProcessBeanFactory',
        also: ['BeanFactoryPostProcessor', 'invokeBeanFactoryPostProcessors'],
        step: 'processors',
      },
      { name: 'finishBeanFactoryInitialization', step: 'singletons' },
    ],
  },
}
