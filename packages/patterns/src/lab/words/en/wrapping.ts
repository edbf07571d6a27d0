import type { LessonWords } from '../../lesson-words.ts'

/** The words of the experiments in `experiments/wrapping.ts`. */
export const wrapping: LessonWords = {
  'pattern-proxy': {
    title: 'Proxy: a guard in front of a remote object',
    summary: 'Two objects stand between a client and a report.',
    steps: {
      problem: {
        text: 'A report is on another computer. Clients may ask for its pages, but they must not shred it.',
      },
      refused: {
        text: 'So a guard stands in front of the report, and the client calls the guard. The guard refuses shred, and nothing is sent.',
      },
      allowed: {
        text: 'The call pages is allowed, so the guard passes it on. The guard has the same methods as the report, so the client sees no difference.',
      },
      remote: {
        text: 'The second proxy, remote, sends the call to the other computer. There the report itself answers.',
      },
      cost: {
        text: 'So a check and a network were added, and the report did not change. But each proxy takes time, and a call that looks local may fail.',
      },
    },
    remember: [
      'A proxy has the interface of its target, and controls access to it.',
      'A JDK proxy needs an interface.',
      'JDK proxies can be nested: one is the target of the next.',
    ],
    elsewhere: ['JDK: `Proxy.newProxyInstance`, `InvocationHandler`', 'MyBatis: `MapperProxy`'],
    topics: [
      {
        name: 'Proxy',
        also: ['proxy pattern', 'static proxy', 'protection proxy', 'remote proxy'],
        isOnMap: true,
      },
      {
        name: 'JDK dynamic proxy',
        also: ['JDK proxy', 'dynamic proxy', 'InvocationHandler', 'nested proxies'],
        step: 'remote',
      },
    ],
  },
  'pattern-proxy-subclass': {
    title: 'CGLIB proxy: a subclass sees self-invocations',
    summary: 'One proxy misses a call, and the other one sees it.',
    steps: {
      problem: {
        text: 'A proxy should see every call of a greeter. The method greet calls name, another method of the same object.',
        ask: 'The client calls greet. How many calls does a proxy in front of the object see?',
        answer: 'The proxy sees only the calls that come from outside.',
      },
      front: {
        text: 'The proxy sees greet. The call of name stays within the object, so the proxy misses it.',
      },
      subclass: {
        text: 'Now the proxy is a subclass, so proxy and greeter are one object. The call of name goes through the proxy too.',
      },
      cost: {
        text: 'This matters if a proxy starts transactions or checks rights. By default, Spring does neither when an object calls itself.',
      },
      final: {
        text: 'A subclass cannot override a `final` method. So the call of `id` skips the proxy, without any error. A `final` class cannot be proxied at all.',
      },
      nested: {
        text: "CGLIB cannot proxy its own proxy class: the generated methods would exist twice. JDK proxies can be nested, and so can those of Lockstep's `subclassProxy`.",
      },
    },
    remember: [
      'A CGLIB proxy is a subclass, and needs no interface.',
      'It cannot intercept `final` methods, or subclass its own proxy class again.',
      "Spring's subclass proxies delegate to a target, so they miss self-invocations too.",
    ],
    elsewhere: [
      'CGLIB: `Enhancer`, `MethodInterceptor`, `MethodProxy.invokeSuper`',
      'Spring: `proxyTargetClass = true`',
    ],
    topics: [
      {
        name: 'CGLIB',
        also: ['CGLIB proxy', 'subclass proxy', 'final methods', 'JDK vs CGLIB'],
        step: 'subclass',
      },
    ],
  },
  'pattern-facade': {
    title: 'Facade: one call for a whole transaction',
    summary: 'The client makes one call, and the facade does the rest in order.',
    steps: {
      problem: {
        text: 'To change one row, a program must begin, prepare, run, close, commit and release. If it forgets to release connections, soon none is left.',
      },
      inside: {
        text: 'The facade is called template, and it makes all these calls. The client only says what to change.',
      },
      done: {
        text: 'The change is committed, and the connection is free for others.',
      },
      failed: {
        text: 'This time the table does not exist. The facade closes the statement and takes all changes of the transaction back.',
      },
      cost: {
        text: 'The connection is released after a failure too. If a program needs more than the facade offers, it can still use the connection itself.',
      },
    },
    remember: [
      'A facade is one simple entry to a subsystem.',
      'It knows the order of the calls, and the cleanup.',
      'The subsystem stays available to those who need more.',
    ],
    elsewhere: ['Spring: `JdbcTemplate`, `JdbcUtils`', 'Tomcat: `RequestFacade`'],
    topics: [{ name: 'Facade', also: ['facade pattern', 'façade'], isOnMap: true }],
  },
  'pattern-decorator': {
    title: 'Decorator: a retry and a cache around a function',
    summary: 'A function gets new abilities, and its code does not change.',
    steps: {
      problem: {
        text: 'The function fetch gets a page, but sometimes there is no answer. It should try again and remember pages, without any change in its code.',
      },
      fails: {
        text: 'Two wrappers stand around fetch: cached, and around it retrying. The first attempt fails, and the error reaches retrying.',
      },
      again: {
        text: 'Then retrying calls again, and now the page comes. On the way back, cached keeps it.',
        ask: 'The client asks for the same page again. How many times will fetch be called?',
        answer: 'The page is in the cache.',
      },
      cached: {
        text: 'The call ends at cached, which has the page. So fetch is not called.',
      },
      cost: {
        text: 'Each wrapper fits around any function, but their order matters. A time limit inside of retrying is for each attempt, and outside it is for all together.',
      },
    },
    remember: [
      'A decorator adds behaviour, and keeps the interface.',
      'Decorators stack at run time, without a subclass for each combination.',
      'Their order matters.',
    ],
    elsewhere: [
      'JDK: `BufferedInputStream` around an `InputStream`',
      'MyBatis: `CachingExecutor`, `LruCache`',
    ],
    topics: [
      { name: 'Decorator', also: ['decorator pattern', 'wrapper', 'InputStream'], isOnMap: true },
    ],
  },
  'pattern-adapter': {
    title: 'Adapter: old code gets a new interface',
    summary: 'A thin layer translates between a client and old code.',
    steps: {
      problem: {
        text: 'The client wants to call read and write. The program has a map, and its methods are called get and set.',
      },
      renamed: {
        text: 'The client calls write, and the adapter calls set. Neither the client nor the map had to change.',
      },
      promised: {
        text: 'An old function gives its result to a callback, but the client wants a promise. Another adapter turns one into the other.',
      },
      failed: {
        text: 'Errors are translated too. The old function gives an error to the callback, and the promise fails with this error.',
      },
      cost: {
        text: 'An adapter helps with code that you cannot change. In your own code, change the interface itself.',
      },
    },
    remember: [
      'An adapter converts one interface into another.',
      'Neither the client nor the adaptee changes.',
      'A decorator keeps the interface, and an adapter changes it.',
    ],
    elsewhere: [
      'JDK: `InputStreamReader`, `Arrays.asList`',
      'Spring: `HandlerAdapter`, `AdvisorAdapter`',
    ],
    topics: [{ name: 'Adapter', also: ['adapter pattern', 'HandlerAdapter'], isOnMap: true }],
  },
  'pattern-delegate': {
    title: 'Delegate: a class loader asks its parent first',
    summary: 'A plugin cannot replace what the core has defined.',
    steps: {
      problem: {
        text: 'An app loads definitions through a plugin. Both the plugin and the core could define text, and the plugin always asks the core first.',
        ask: 'Whose text will the app get?',
        answer: 'The core has text, so the plugin does not define its own.',
        choices: { core: 'That of the core', plugin: 'That of the plugin' },
      },
      core: {
        text: 'The app gets the text of the core. The plugin only passed the request on: it delegated.',
      },
      own: {
        text: 'The core does not know table. Only now the plugin defines it.',
      },
      kept: {
        text: 'The app asks for table again. The plugin remembers it and asks nobody.',
      },
      cost: {
        text: 'Java loads classes in this way, so a library cannot replace the class String. If plugins may replace definitions, ask the plugin first.',
      },
    },
    remember: [
      'A delegating object hands the work to another one.',
      'A class loader looks in its cache, then asks its parent, and loads last.',
      'So no library can replace a core class.',
    ],
    elsewhere: [
      'JDK: `ClassLoader.loadClass`',
      'Spring: `DispatcherServlet`, `BeanDefinitionParserDelegate`',
    ],
    topics: [
      { name: 'Delegate', also: ['delegation', 'delegate pattern'], isOnMap: true },
      { name: 'Parent delegation', also: ['class loaders', 'ClassLoader'], step: 'core' },
    ],
  },
}
