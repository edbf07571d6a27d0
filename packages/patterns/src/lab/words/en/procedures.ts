import type { LessonWords } from '../../lesson-words.ts'

/** The words of the experiments in `experiments/procedures.ts`. */
export const procedures: LessonWords = {
  'pattern-template-method': {
    title: 'Template method: a fixed order with open steps',
    summary: 'A payment fails, and the account must still be released.',
    steps: {
      problem: {
        text: 'Every transfer takes an account, works on it and releases it. If each class writes these steps anew, one of them will forget the release.',
      },
      order: {
        text: 'The base class Procedure calls the steps in a fixed order. The subclass Transfer only says what each step does.',
      },
      fails: {
        text: 'The second transfer is too large, so its work fails with an error.',
        ask: 'Which step will still run?',
        answer: 'The base class calls release after a success and after a failure.',
        choices: { succeeded: 'succeeded', release: 'release' },
      },
      released: {
        text: 'The account is free again, although the work failed. The subclass did not have to remember this.',
      },
      cost: {
        text: 'The pattern is good for many tasks with the same order. If the steps come from different places, pass functions instead.',
      },
    },
    remember: [
      'The base class fixes the order of the steps.',
      'Subclasses fill in steps and hooks.',
      'Cleanup stands in the base class, so nobody forgets it.',
    ],
    elsewhere: [
      'JDK: `AbstractList`, `AbstractQueuedSynchronizer`',
      'Spring: `AbstractApplicationContext.refresh`',
      'MyBatis: `BaseExecutor`',
    ],
    topics: [
      { name: 'Template method', also: ['template method pattern', 'hook method'], isOnMap: true },
    ],
  },
  'pattern-strategy': {
    title: 'Strategy: the size decides how to pack',
    summary: 'Large data and small data are packed in different ways.',
    steps: {
      problem: {
        text: 'A client can pack data in two ways. If the client chooses with an if, every new way changes the client.',
      },
      large: {
        text: 'A selector asks each way whether it supports the size. 5,000 bytes are enough for deflate, so the client gets this way.',
      },
      small: {
        text: '10 bytes are too few for deflate. The selector asks the next way, and store takes them.',
      },
      use: {
        text: 'The client makes the same two calls each time. A third way is one more entry in the list of the selector.',
      },
    },
    remember: [
      'Each algorithm is an object with the same interface.',
      'Choosing an object replaces a chain of `if` and `else`.',
      'A new strategy does not change the client.',
    ],
    elsewhere: ['JDK: `Comparator`, `RejectedExecutionHandler`', 'Spring: `InstantiationStrategy`'],
    topics: [{ name: 'Strategy', also: ['strategy pattern', 'policy'], isOnMap: true }],
  },
  'pattern-chain-of-responsibility': {
    title: 'Chain of responsibility: a request passes a log and a guard',
    summary: 'A request must pass a log and a guard before it is answered.',
    steps: {
      problem: {
        text: 'Every request must be logged and checked. If each part of a server does this itself, one part will forget the check.',
      },
      refused: {
        text: 'The first request has no token. The guard answers it, so the last link of the chain never sees it.',
      },
      passed: {
        text: 'The second request has a token, so the guard passes it on. The answer goes back through the guard and the log.',
      },
      twice: {
        text: 'This guard has a mistake: it passes one request on twice. The chain refuses the second time, so the request is answered only once.',
      },
      cost: {
        text: 'A new check is a new link, and the other links stay as they are. If every step always runs, a list of functions is enough.',
      },
    },
    remember: [
      'Each handler answers a request, or passes it on.',
      'The sender does not know who will answer.',
      'The response returns through the chain in reverse order.',
    ],
    elsewhere: ['Servlet: `Filter`, `FilterChain`', 'Netty: `ChannelPipeline`'],
    topics: [
      { name: 'Chain of responsibility', also: ['filter chain', 'middleware'], isOnMap: true },
    ],
  },
  'pattern-iterator': {
    title: 'Iterator: elements only on demand',
    summary: 'The source never ends, but the program does.',
    steps: {
      problem: {
        text: 'A source gives the numbers 1, 2, 3 and so on, without end. The client wants the first two odd ones, so it cannot read all numbers first.',
      },
      demand: {
        text: 'The client asks for one element. Only now does the sequence read a number from the source.',
        ask: 'How many numbers will the sequence read to find two odd ones?',
        answer: 'Three: 1, 2 and 3. It reads no number too many.',
      },
      skips: {
        text: '2 is not odd, so the sequence reads the next number. The client does not notice.',
      },
      closes: {
        text: 'The client has its two numbers, and the sequence closes the source. An open file would be closed in the same way.',
      },
      cost: {
        text: 'An iterator is good for long data that you may not need to the end. For a small array, its own methods are clearer and faster.',
      },
    },
    remember: [
      'An iterator gives elements one by one, and hides their storage.',
      'A lazy one reads only what the client asks for.',
      'A client that stops early must close the source.',
    ],
    elsewhere: ['JDK: `Iterator`, `Stream`', 'MyBatis: `Cursor`'],
    topics: [{ name: 'Iterator', also: ['iterator pattern', 'cursor'], isOnMap: true }],
  },
  'pattern-iterator-async': {
    title: 'Asynchronous iterator: two at a time, in order',
    summary: 'The second page arrives first, and the reader still gets the first page first.',
    steps: {
      problem: {
        text: 'A program must fetch three pages. One after the other is slow, and all at once may be too much for the server.',
      },
      together: {
        text: 'The sequence fetches two pages at the same time, a and b. Page c has to wait.',
      },
      order: {
        text: 'Page b was ready before page a. The client still gets page a first, because the results keep their order.',
      },
      next: {
        text: 'The client has taken a page, so there is room again. Now the sequence fetches page c.',
      },
      cost: {
        text: 'The limit protects the server and the memory. For a few elements, Promise.all is enough.',
      },
    },
    remember: [
      'A limit bounds the work in flight.',
      'Results keep the order of the requests.',
      'A slow reader slows the source: this is backpressure.',
    ],
    elsewhere: ['JDK: `Flow.Subscription.request`', 'Reactor: `Flux.flatMapSequential`'],
    topics: [{ name: 'Asynchronous iterator', also: ['backpressure'] }],
  },
  'pattern-visitor': {
    title: 'Visitor: one walk, and a visitor that directs it',
    summary: 'One walk through the folders serves many different tasks.',
    steps: {
      problem: {
        text: 'One program counts files, and another one searches them. Both walk through all folders, and this walk should be written only once.',
      },
      visits: {
        text: 'The walk knows the folders, and the visitor knows the task. At each place, the walk asks the visitor how to go on.',
      },
      skips: {
        text: 'The visitor does not need the folder old and answers skip-subtree. So the walk visits nothing in it.',
      },
      ends: {
        text: 'The visitor has found its file and answers terminate. The walk ends, and d.ts is never visited.',
      },
      cost: {
        text: 'A new task is a new visitor, and the walk stays the same. But a new kind of node changes every visitor.',
      },
    },
    remember: [
      'The structure knows the traversal, and the visitor knows the operation.',
      'A new operation is a new visitor.',
      'A new kind of element changes every visitor.',
    ],
    elsewhere: ['JDK: `FileVisitor`, `Files.walkFileTree`', 'Spring: `BeanDefinitionVisitor`'],
    topics: [
      {
        name: 'Visitor',
        also: ['visitor pattern', 'FileVisitor', 'double dispatch'],
        isOnMap: true,
      },
    ],
  },
}
