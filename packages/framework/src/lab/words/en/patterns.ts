import type { LessonWords } from '@lockstep/patterns/lab'

/** The words of the experiments in `experiments/patterns.ts`. */
export const patterns: LessonWords = {
  'framework-container-patterns': {
    title: 'Design patterns in Spring: the container',
    summary: 'Eight patterns at work in one application context.',
    steps: {
      problem: {
        text: 'A container is built of design patterns. Each scene shows some of them in the running code. The column bean stands for your own code.',
      },
      template: {
        text: 'Template method: refresh has fixed steps. Your code fills the gap onRefresh.',
      },
      factory: {
        text: 'Facade: the program knows only the context, which hands the call on. Factory: getBean hides how the shop is made.',
      },
      singleton: {
        text: 'Singleton: the second call gets the same shop from a registry. The basket has the scope prototype.',
        ask: 'How many baskets will two calls make?',
        answer: 'Each call makes a new basket.',
      },
      prototype: {
        text: 'Prototype: one definition is the model for any number of baskets. Unlike the classic pattern, the container copies no object.',
      },
      delegate: {
        text: 'Delegate: the server needs the bean port. This factory has no such bean, so it asks its parent.',
      },
      interpreter: {
        text: 'Interpreter: the definition holds the text port + 1. The container evaluates it, and the server gets 81.',
      },
      observer: {
        text: 'Observer: the program publishes an event, and does not know its listeners.',
      },
    },
    remember: [
      'Creating beans: factory, singleton and prototype.',
      'Running the container: template method, facade and delegate.',
      'Events use observer, and SpEL uses interpreter.',
    ],
    elsewhere: [
      'Builder: `BeanDefinitionBuilder`',
      'Iterator: `CompositeIterator`',
      'Flyweight: the cache of `ResolvableType`',
    ],
    topics: [
      {
        name: 'Design patterns in Spring',
        also: ['fifteen patterns inside of Spring', 'patterns in Spring'],
      },
    ],
  },
  'framework-request-patterns': {
    title: 'Design patterns in Spring: a web request',
    summary: 'One request passes five patterns.',
    steps: {
      problem: {
        text: 'A client asks for the price of tea. The dispatcher of the program does little itself: five patterns do the work.',
      },
      chain: {
        text: 'Chain of responsibility: two interceptors see the request in turn. Each of them could end it.',
      },
      adapter: {
        text: 'Adapter: the dispatcher knows only handle. The adapter turns this call into a call of a bean.',
      },
      proxy: {
        text: 'Proxy: the adapter seems to call the bean. But it holds a proxy, so an interceptor with advice runs first.',
      },
      decorator: {
        text: 'Decorator: the bean is a cache that wraps another cache with the same methods. It adds only a limit.',
        ask: 'The answer can be JSON or CSV. Which side chooses?',
        answer: 'The client chooses, by its header Accept.',
        choices: { shop: 'The bean', client: 'The client' },
      },
      strategy: {
        text: 'Strategy: each format has a converter, and the request selects one. A new format changes no bean.',
      },
    },
    remember: [
      'Interceptors form a chain of responsibility.',
      'An adapter calls the handler, and a proxy adds advice.',
      'Caches are decorators, and converters are strategies.',
    ],
    elsewhere: [
      'Spring: `HandlerExecutionChain`, `HandlerAdapter`, `TransactionAwareCacheDecorator`, `HttpMessageConverter`',
    ],
    topics: [
      {
        name: 'Design patterns in Spring MVC',
        also: ['HandlerInterceptor', 'HttpMessageConverter'],
      },
    ],
  },
}
