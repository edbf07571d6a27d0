import type { LessonWords } from '@lockstep/patterns/lab'

/** The Chinese words of the experiments in `experiments/configuration.ts`. */
export const configuration: LessonWords = {
  'framework-register': {
    title: '注册 bean：@Bean、@ComponentScan、@Import 和 FactoryBean',
    summary: '四种方式，最终都进入同一个 bean 定义注册表。',
    steps: {
      problem: {
        text: '容器只会创建有定义的 bean。注册 bean 定义有四种常用方式。',
      },
      bean: {
        text: '`@Bean` 方法自己写明怎样创建对象，适合无法加注解的第三方类。',
      },
      resources: {
        text: '`@ComponentScan` 扫描一个包：`doScan` 调用 `findCandidateComponents`，再由 `getResources` 列出两个文件。',
      },
      scan: {
        text: '只有一个文件中有带 `@Component` 的类，所以只注册了 stock。',
      },
      import: {
        text: '`@Import` 导入另一个配置及其中的 bean，这里是 mailer。Spring 的各种 `@Enable…` 注解就是这样实现的。',
      },
      factory: {
        text: '`FactoryBean` 是用来生产其他 bean 的 bean。它对应两个名字：`connection` 和 `&connection`。',
        ask: '用名字 `connection` 得到的是什么？',
        answer: '得到 `getObject` 的返回值。',
        choices: { factory: 'FactoryBean 本身', product: '它生产的对象' },
      },
      product: {
        text: '直接用名字得到的是产品；名字前加 `&`，得到的是 `FactoryBean` 本身。',
      },
    },
    remember: [
      '自己的类用扫描，第三方的类用 `@Bean`。',
      '`@Import` 导入一整套配置。',
      '`FactoryBean` 封装复杂的创建过程，加 `&` 得到工厂本身。',
    ],
    elsewhere: [
      'Spring：`ClassPathBeanDefinitionScanner`、`ConfigurationClassPostProcessor`、`ImportSelector`',
      'MyBatis：`SqlSessionFactoryBean`、`MapperFactoryBean`',
    ],
    topics: [
      { name: '注册 bean', also: ['register', '注册 bean 的四种方式', '组件注册'] },
      { name: '@Bean', also: ['@Configuration'], step: 'bean' },
      {
        name: '@ComponentScan',
        also: [
          'ComponentScan',
          '包扫描',
          '组件扫描',
          '@Component',
          'scan',
          'doScan',
          'findCandidateComponents',
          'getResources',
        ],
        step: 'resources',
      },
      { name: '@Import', also: ['ImportSelector'], step: 'import' },
      { name: 'FactoryBean', also: ['getObject', '工厂 bean'], step: 'factory' },
    ],
  },
  'framework-factory-and-context': {
    title: 'BeanFactory 与 ApplicationContext 的区别',
    summary: '面试题：把同样的定义分别交给两种容器。',
    steps: {
      problem: {
        text: '两个容器得到同样的定义：一个 shop 和一个 `BeanPostProcessor`。第一个容器是普通的 `BeanFactory`。',
      },
      lazy: {
        text: '工厂直到 `getBean` 才创建 shop。它也不会调用后置处理器，因为没有人手动添加。',
      },
      context: {
        text: '现在把同样的定义交给 `ApplicationContext`。',
        ask: '它会在什么时候创建 shop？',
        answer: '在 `refresh` 中。所以定义有错，启动时就能发现。',
        choices: { refresh: '启动时', getBean: '第一次 getBean 时' },
      },
      eager: {
        text: '上下文在启动时就创建了 shop，并且自动发现了后置处理器。',
      },
      services: {
        text: '它还能发布事件、提供国际化消息。`ApplicationContext` 就是在 `BeanFactory` 之上增加了这些服务。',
      },
    },
    remember: [
      '`BeanFactory` 按需创建 bean。',
      '`ApplicationContext` 启动时就创建单例，并自动注册后置处理器。',
      '它还提供事件、国际化和环境配置。',
    ],
    elsewhere: ['Spring：`DefaultListableBeanFactory`、`AnnotationConfigApplicationContext`'],
    topics: [
      {
        name: 'BeanFactory 和 ApplicationContext 的区别',
        also: ['BeanFactory', 'ApplicationContext', '面试题'],
      },
    ],
  },
  'framework-spring-boot': {
    title: 'Spring、Spring Boot 与 Spring Cloud：自动配置',
    summary: '面试题：三者各自提供了什么？',
    steps: {
      problem: {
        text: '**Spring** 是提供 IoC 和 AOP 的容器。**Spring Boot** 在其上增加了 starter：带条件的默认配置。这里的 starter 提供一个 `DataSource`。',
      },
      default: {
        text: '应用没有定义数据源，条件 `onMissingBean` 成立，于是 starter 提供一个内嵌数据源。这就是自动配置。',
      },
      own: {
        text: '现在应用定义了 MySQL 数据源，同时仍然导入这个 starter。',
        ask: '它会得到哪个数据源？',
        answer: '自己的。应用的 bean 注册完之后，才会判断条件。',
        choices: { own: '自己的', starter: 'starter 的', error: '两者冲突，启动失败' },
      },
      backsOff: {
        text: '条件不成立，starter 自动退让。只需配置与约定不同的部分，即“约定优于配置”。',
      },
      cloud: {
        text: '**Spring Cloud** 是面向微服务的一组 starter：服务发现、配置中心、网关和熔断。“中介者模式”一课运行了一个注册中心。',
      },
    },
    remember: [
      'Spring 负责装配应用中的对象。',
      'Spring Boot 按约定自动配置单个应用。',
      'Spring Cloud 把多个 Spring Boot 应用连接成微服务系统。',
    ],
    elsewhere: [
      'Spring Boot：`@EnableAutoConfiguration`、`@ConditionalOnMissingBean`、`DataSourceAutoConfiguration`',
    ],
    topics: [
      {
        name: 'Spring、Spring Boot 和 Spring Cloud 的区别',
        also: [
          'Spring Boot',
          'SpringBoot',
          '自动配置',
          '自动装配',
          'starter',
          '@ConditionalOnMissingBean',
          '面试题',
        ],
      },
      { name: 'Spring Cloud', also: ['SpringCloud', '微服务'], step: 'cloud' },
    ],
  },
}
