import type { LessonWords } from '../../lesson-words.ts'

/** The words of the experiments in `experiments/messaging.ts`. */
export const messaging: LessonWords = {
  'pattern-mediator': {
    title: 'Mediator: a service registry',
    summary: 'A machine goes silent, and the clients stop calling it.',
    steps: {
      problem: {
        text: 'A store runs on two machines, n1 and n2. If clients keep the addresses themselves, they go on calling a machine that is gone.',
      },
      register: {
        text: 'Each machine tells the registry its address. It gets a lease: it counts as alive for one second.',
      },
      pick: {
        text: 'The client asks the registry for a store. It gets n1 and then n2, so both share the work.',
      },
      silent: {
        text: 'n2 renews its lease in time. n1 is silent, and its lease ends.',
        ask: 'Which machine will the client get next?',
        answer: 'The registry tells the watcher that n1 is down, and gives n2 to the client.',
        choices: { n1: 'n1', n2: 'n2' },
      },
      cost: {
        text: 'Clients and machines know only the registry, and not each other. Within one program, simply pass the object as a parameter.',
      },
    },
    remember: [
      'Colleagues know the mediator, and not each other.',
      'A mesh of dependencies becomes a star.',
      'The mediator can grow into a bottleneck.',
    ],
    elsewhere: ['JDK: `Timer`', 'Service registries: Eureka, Nacos, ZooKeeper'],
    topics: [
      { name: 'Mediator', also: ['mediator pattern'] },
      { name: 'Service registry', also: ['service discovery'], step: 'register' },
    ],
  },
  'pattern-interpreter': {
    title: 'Interpreter: a condition that comes as text',
    summary: 'A shop changes a rule without changing its program.',
    steps: {
      problem: {
        text: 'A shop decides which orders are shipped for free, and often changes this rule. If the rule is code, every change needs a programmer.',
      },
      first: {
        text: 'Here the rule is a text: a total of more than 50, or a member. The total is 99, so the first half is enough.',
      },
      second: {
        text: 'The next total is only 20. So the expression also asks whether Ada is a member, and she is.',
      },
      safe: {
        text: 'A text from outside can be an attack. An expression reads data and calls the given functions, and it refuses everything else.',
      },
      cost: {
        text: 'The pattern is good for rules that people write while the program runs. In your own code, TypeScript is faster and finds more mistakes.',
      },
    },
    remember: [
      'A sentence of a small language becomes a syntax tree.',
      'Each kind of node has its rule of evaluation.',
      'Text from outside needs limits on what it may reach.',
    ],
    elsewhere: ['JDK: `Pattern`', 'Spring: `SpelExpressionParser`'],
    topics: [{ name: 'Interpreter', also: ['interpreter pattern', 'SpEL', 'expression language'] }],
  },
  'pattern-observer': {
    title: 'Observer: one listener fails, the others still hear',
    summary: 'A node tells its news without knowing its listeners.',
    steps: {
      problem: {
        text: 'Many parts of a program want to know the new leader. If the node calls each part itself, every new part changes the node.',
      },
      hears: {
        text: 'The node tells only the bus, and the bus calls the listeners. The log has the highest priority, so it hears first.',
      },
      broken: {
        text: 'The second listener fails with an error. A third one, called welcome, is still waiting.',
        ask: 'Will welcome hear the event?',
        answer: 'The bus calls all listeners first. Then it reports the error to the node.',
        choices: { yes: 'Yes', no: 'No' },
      },
      once: {
        text: 'The node tells the next leader, n2. The listener welcome wanted only one event, so the bus does not call it again.',
      },
      cost: {
        text: 'New listeners do not change the node. But its code no longer shows who hears the event, so call a single receiver directly.',
      },
    },
    remember: [
      'The subject publishes events, and does not know its observers.',
      'One failing observer must not silence the others.',
      'An observer that never unsubscribes is a memory leak.',
    ],
    elsewhere: ['Spring: `ApplicationListener`, `@EventListener`', 'Guava: `EventBus`'],
    topics: [
      {
        name: 'Observer',
        also: ['observer pattern', 'publish-subscribe', 'pub/sub', 'listener', 'event bus'],
        isOnMap: true,
      },
    ],
  },
}
