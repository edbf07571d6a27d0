import type { LessonWords } from '@lockstep/patterns/lab'

/** The words of the experiments in `experiments/lifetimes.ts`. */
export const lifetimes: LessonWords = {
  'framework-post-construct': {
    title: '@PostConstruct and @PreDestroy: the order of callbacks',
    summary: 'One bean has all three kinds of init and destroy callbacks.',
    steps: {
      problem: {
        text: "A pool needs its data source before it can open. It has three kinds of callbacks: annotations, Spring's interfaces, and methods that its definition names.",
      },
      constructed: {
        text: 'The constructor is too early: the `@Autowired` field is still `null`.',
      },
      marked: {
        text: 'The field is injected now. A `BeanPostProcessor` calls the `@PostConstruct` method, before all other init callbacks.',
        ask: 'Which callback runs next?',
        answer: 'The interface comes second, and the named method last.',
        choices: { interface: 'afterPropertiesSet', method: 'The init method' },
      },
      init: {
        text: '`afterPropertiesSet` of `InitializingBean` has run, and then the init method. The pool is ready.',
      },
      destroy: {
        text: "Destruction has the same order: `@PreDestroy`, the interface, and the destroy method. `dispose` is JavaScript's name for `DisposableBean.destroy`.",
      },
    },
    remember: [
      '`@PostConstruct` runs after injection, and the constructor before it.',
      'The order is annotation, interface, named method, at both ends.',
      'Prefer the annotations: they do not tie a bean to Spring.',
    ],
    elsewhere: [
      'Spring: `CommonAnnotationBeanPostProcessor`',
      'Jakarta: `jakarta.annotation.PostConstruct`',
    ],
    topics: [
      { name: '@PostConstruct', also: ['PostConstruct', 'JSR-250'], step: 'marked' },
      { name: '@PreDestroy', also: ['PreDestroy', 'DisposableBean'], step: 'destroy' },
    ],
  },
  'framework-scopes': {
    title: 'Bean scopes: singleton, prototype, request and session',
    summary: 'Two users send three requests. Who shares which bean?',
    steps: {
      problem: {
        text: 'A scope says where a bean is kept, and so who shares it. The shop is a singleton and the receipt a prototype. The form has request scope, and the cart session scope.',
      },
      singleton: {
        text: '**Singleton** is the default. The container keeps shop1, and the second call gets the same object.',
      },
      prototype: {
        text: 'A **prototype** is created for each call. No box keeps the receipts.',
      },
      request: {
        text: "Ann's first request gets form1, which the **request** keeps, and cart1, which her **session** keeps.",
      },
      ended: {
        text: 'The request ends, and its form is destroyed.',
        ask: "Which beans are created for Ann's second request?",
        answer: 'Only a form. Her session still has the cart.',
        choices: { form: 'A form', cart: 'A cart', both: 'Both' },
      },
      session: {
        text: 'The second request has a new form2, and finds cart1 in the session.',
      },
      other: {
        text: 'Bob has another session, so he gets his own cart2.',
      },
    },
    remember: [
      'A singleton exists once for each container, and a prototype once for each lookup.',
      'Request and session beans live as long as their request or session.',
      'A singleton reaches a shorter-lived bean through a proxy or a provider.',
    ],
    elsewhere: ['Spring: `@Scope`, `@RequestScope`, `@SessionScope`, `ObjectProvider`'],
    topics: [
      {
        name: 'Bean scopes',
        also: ['scopes', 'scope', '@Scope', 'singleton scope', 'prototype scope'],
      },
      { name: 'Request scope', also: ['request'], step: 'request' },
      { name: 'Session scope', also: ['session'], step: 'session' },
    ],
  },
  'framework-lazy-beans': {
    title: 'Singletons, lazy beans and prototypes: when they live',
    summary: 'An interview question: when is each kind created and destroyed?',
    steps: {
      problem: {
        text: 'A context has three definitions. The shop is a singleton, the report a lazy singleton, and the receipt a prototype. Each has a destroy method.',
      },
      eager: {
        text: '`refresh` has created only the shop.',
      },
      lazy: {
        text: 'The first `getBean` creates the lazy report. From then on it is a singleton like any other.',
      },
      prototype: {
        text: 'The container creates a receipt, hands it over, and does not keep it.',
        ask: 'Now the context closes. How many destroy methods run?',
        answer: 'Two. The container has forgotten the prototype.',
      },
      closed: {
        text: 'The two singletons are destroyed, the newer one first. The caller must clean up a prototype.',
      },
    },
    remember: [
      'A singleton is created at startup, and destroyed at shutdown.',
      'A lazy singleton is created on first use.',
      'The container never destroys a prototype.',
    ],
    elsewhere: ['Spring: `@Lazy`, `DefaultListableBeanFactory.preInstantiateSingletons`'],
    topics: [
      {
        name: 'Life of singletons, lazy beans and prototypes',
        also: ['lazy beans', '@Lazy', 'lazy-init', 'interview questions'],
      },
    ],
  },
}
