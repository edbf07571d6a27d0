import type { LessonWords } from '@lockstep/patterns/lab'

/** The words of the experiments in `experiments/configuration.ts`. */
export const configuration: LessonWords = {
  'framework-register': {
    title: 'Registering beans: @Bean, @ComponentScan, @Import and FactoryBean',
    summary: 'Four ways lead to the same registry of definitions.',
    steps: {
      problem: {
        text: 'A container creates only the beans that it has a definition of. There are four common ways to register one.',
      },
      bean: {
        text: 'A `@Bean` method says how to create the object. It suits classes of other libraries, which you cannot annotate.',
      },
      resources: {
        text: 'A `@ComponentScan` searches a package. `doScan` calls `findCandidateComponents`, and `getResources` lists the two files.',
      },
      scan: {
        text: 'Only one of the files has a class with `@Component`, so only the stock is registered.',
      },
      import: {
        text: "`@Import` brings in another configuration with its beans, here the mailer. Spring's `@Enable…` annotations work in this way.",
      },
      factory: {
        text: 'A `FactoryBean` is a bean that creates another one. It has two names: `connection` and `&connection`.',
        ask: 'What does the name `connection` give?',
        answer: 'It gives the result of `getObject`.',
        choices: { factory: 'The FactoryBean', product: 'Its product' },
      },
      product: {
        text: 'The plain name gives the product. With `&` in front, it gives the `FactoryBean` itself.',
      },
    },
    remember: [
      'Scan your own classes, and use `@Bean` for those of others.',
      '`@Import` adds a whole configuration.',
      'A `FactoryBean` hides a complex creation, and `&` gives the factory itself.',
    ],
    elsewhere: [
      'Spring: `ClassPathBeanDefinitionScanner`, `ConfigurationClassPostProcessor`, `ImportSelector`',
      'MyBatis: `SqlSessionFactoryBean`, `MapperFactoryBean`',
    ],
    topics: [
      {
        name: 'Registering beans',
        also: ['register', 'four ways to register a bean', 'bean registration'],
      },
      { name: '@Bean', also: ['@Configuration'], step: 'bean' },
      {
        name: '@ComponentScan',
        also: [
          'ComponentScan',
          'component scan',
          '@Component',
          'scan',
          'doScan',
          'findCandidateComponents',
          'getResources',
        ],
        step: 'resources',
      },
      { name: '@Import', also: ['ImportSelector'], step: 'import' },
      { name: 'FactoryBean', also: ['getObject'], step: 'factory' },
    ],
  },
  'framework-factory-and-context': {
    title: 'BeanFactory and ApplicationContext: the difference',
    summary: 'An interview question: the same definitions in both containers.',
    steps: {
      problem: {
        text: 'Two containers get the same definitions: a shop and a `BeanPostProcessor`. The first one is a plain `BeanFactory`.',
      },
      lazy: {
        text: 'The factory creates the shop only on `getBean`. It will not call the post-processor, because nobody has added it by hand.',
      },
      context: {
        text: 'Now an `ApplicationContext` gets the same definitions.',
        ask: 'When will it create the shop?',
        answer: 'In `refresh`. So a mistake in a definition shows at startup.',
        choices: { refresh: 'At startup', getBean: 'On the first getBean' },
      },
      eager: {
        text: 'The context creates the shop at startup, and has found the post-processor by itself.',
      },
      services: {
        text: 'It also publishes events and translates messages. An `ApplicationContext` is a `BeanFactory` with these services around it.',
      },
    },
    remember: [
      'A `BeanFactory` creates beans on demand.',
      'An `ApplicationContext` creates singletons at startup, and registers post-processors itself.',
      'It adds events, messages and the environment.',
    ],
    elsewhere: ['Spring: `DefaultListableBeanFactory`, `AnnotationConfigApplicationContext`'],
    topics: [
      {
        name: 'BeanFactory and ApplicationContext',
        also: [
          'BeanFactory',
          'ApplicationContext',
          'BeanFactory vs ApplicationContext',
          'interview questions',
        ],
      },
    ],
  },
  'framework-spring-boot': {
    title: 'Spring, Spring Boot and Spring Cloud: auto-configuration',
    summary: 'An interview question: what does each one add?',
    steps: {
      problem: {
        text: '**Spring** is the container, with IoC and AOP. **Spring Boot** adds starters: configurations with defaults, each behind a condition. This starter offers a `DataSource`.',
      },
      default: {
        text: 'The application defines no data source. The condition `onMissingBean` holds, so the starter supplies an embedded one. This is auto-configuration.',
      },
      own: {
        text: 'Now the application defines a MySQL data source, and still imports the starter.',
        ask: 'Which data source will it get?',
        answer: "Its own. Conditions are tested after the application's beans are known.",
        choices: { own: 'Its own', starter: "The starter's", error: 'None, the two conflict' },
      },
      backsOff: {
        text: 'The condition is false, so the starter backs off. You configure only what differs from the convention.',
      },
      cloud: {
        text: '**Spring Cloud** is a set of such starters for many services: discovery, central configuration, gateways and circuit breakers. The mediator lesson runs a service registry.',
      },
    },
    remember: [
      'Spring wires the objects of an application.',
      'Spring Boot configures one application by convention.',
      'Spring Cloud connects many Spring Boot applications.',
    ],
    elsewhere: [
      'Spring Boot: `@EnableAutoConfiguration`, `@ConditionalOnMissingBean`, `DataSourceAutoConfiguration`',
    ],
    topics: [
      {
        name: 'Spring, Spring Boot and Spring Cloud',
        also: [
          'Spring Boot',
          'SpringBoot',
          'auto-configuration',
          'starter',
          '@ConditionalOnMissingBean',
          'interview questions',
        ],
      },
      { name: 'Spring Cloud', also: ['SpringCloud', 'microservices'], step: 'cloud' },
    ],
  },
}
