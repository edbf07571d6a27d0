/** The words of the experiments. */
export const en = {
  'framework-get-bean': {
    title: 'getBean: from a name to an object',
    summary: 'A shop needs a stock, and the container makes both.',
    steps: {
      problem: {
        text: 'A bean is an object that a container makes. The program asks for the bean shop, and the shop needs the bean stock.',
      },
      missing: {
        text: 'The shop is a singleton: all callers share one object. So doGetBean first asks getSingleton, which finds nothing yet.',
      },
      instance: {
        text: 'createBean has three steps. The first step, createBeanInstance, makes the object. Its properties are still empty.',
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
    },
  },
  'framework-bean-life': {
    title: 'The life of a bean',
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
  },
  'framework-circle': {
    title: 'Three caches: beans that need each other',
    summary: 'A circle of properties resolves. What about constructors?',
    steps: {
      problem: {
        text: 'The shop needs the stock, and the stock needs the shop. If each waited for the finished other bean, both would wait for ever.',
      },
      third: {
        text: 'The shop exists now, without its property. The container keeps a function that can hand it out early. This is the third cache.',
      },
      second: {
        text: 'The stock asks for the shop. The function runs once, and may make a proxy. The second cache keeps this early reference.',
      },
      first: {
        text: 'Both beans are finished and hold each other. They move to the first cache, where all callers find them.',
      },
      constructors: {
        text: 'Now each bean wants the other one as a parameter of its constructor.',
        ask: 'Can the three caches resolve this circle too?',
        answer: 'They cannot. An early reference needs an object, and no constructor can run.',
        choices: { yes: 'Yes', no: 'No' },
      },
      refused: {
        text: 'The container refuses, and its error shows the circle. One bean must take the other one as a property, or lazily.',
      },
    },
  },
  'framework-refresh': {
    title: 'refresh: a program starts in twelve steps',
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
      close: { text: 'close goes the other way. It stops the server before it destroys any bean.' },
    },
  },
  'framework-auto-proxy': {
    title: 'Auto-proxying: how a bean gets its proxy',
    summary: 'The program asks for a shop, and gets another object.',
    steps: {
      problem: {
        text: 'Every sale needs a line in a log, and the shop should not know this. An aspect has the extra code, which is called advice.',
      },
      usual: {
        text: 'The shop is initialized like every bean: aware methods, post-processors, init methods. No proxy exists yet.',
      },
      advisors: {
        text: 'The auto-proxy creator is a post-processor. It asks the pointcut of each aspect about each method. Only sell gets advice.',
      },
      proxy: {
        text: 'The creator chooses the kind of proxy by its settings. From now on, the container gives this proxy to all users of the shop.',
      },
      clock: {
        text: 'The clock has no method called sell.',
        ask: 'What will the program get?',
        answer: 'The program gets the clock itself. wrapIfNecessary finds no advice.',
        choices: { proxy: 'A proxy', bean: 'The clock itself' },
      },
      plain: { text: 'A bean without advice has no proxy. Its calls cost nothing extra.' },
    },
  },
  'framework-proxied-call': {
    title: 'Interceptors: a call passes the chain',
    summary: 'Advice runs around a method, with both kinds of proxies.',
    steps: {
      problem: {
        text: 'An aspect has two pieces of advice for all methods of a shop. The program holds a proxy of the shop, and sells three items.',
      },
      chain: {
        text: 'The proxy finds the interceptor chain of the method. Each piece of advice is one interceptor, and proceed(0) runs the first.',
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
  },
  'framework-dispatch': {
    title: 'The way of a web request',
    summary: 'One dispatcher takes a good request and a bad one.',
    steps: {
      problem: {
        text: 'A browser asks for /tea. The method of the shop knows nothing of paths and HTML. A dispatcher stands between them.',
      },
      mapping: {
        text: 'The handler mapping finds the handler of the path. The handler and all interceptors form the execution chain.',
      },
      adapter: {
        text: 'The interceptor has let the request pass. The handler adapter takes the name from the path, and calls the method.',
      },
      render: {
        text: 'The return value names a view. After postHandle, the dispatcher renders this view. afterCompletion comes last.',
      },
      error: {
        text: 'The second request asks for cake, and the method throws an error.',
        ask: 'Which methods of the interceptor will still run?',
        answer: 'Only afterCompletion runs. postHandle needs a result.',
        choices: {
          both: 'postHandle and afterCompletion',
          last: 'Only afterCompletion',
          none: 'No method',
        },
      },
      resolved: {
        text: 'An exception resolver has chosen another view, with status 404. Clean up in afterCompletion, because it runs in both cases.',
      },
    },
  },
  'framework-two-caches': {
    title: 'Two caches: who sees which price?',
    summary: 'Two SQL sessions read a price, and one of them changes it.',
    steps: {
      problem: {
        text: 'Sessions a and b read the price of tea. Each session has a first-level cache of its own, drawn here in one column. Both share the second-level cache.',
      },
      order: {
        text: 'A query asks the second level, then the first level, then the database. Both caches are empty, so the database answers.',
      },
      first: {
        text: 'Session a asks again. Its first level answers, and the database hears nothing.',
      },
      other: {
        text: 'Session a has not committed. Now session b runs the same query.',
        ask: 'Where will the answer come from?',
        answer:
          'It comes from the database. The results of a session stay private until its commit.',
        choices: { first: 'The first level', second: 'The second level', database: 'The database' },
      },
      publish: { text: 'Session b commits. Only now does its result enter the second level.' },
      second: {
        text: 'Session b has set the price to 6, but could still roll back. So the second level still gives 5 to session a.',
      },
      clear: {
        text: 'Session b commits, and clears the second level. The database holds 6.',
        ask: 'Which price will session a read next?',
        answer: 'It reads 5. No other session can clear its first level, so keep sessions short.',
      },
      fresh: {
        text: 'The commit of session a clears its first level, and it reads 6. MyBatis would publish the old 5 at this commit. Lockstep drops it.',
      },
    },
  },
  'framework-container-patterns': {
    title: 'The patterns in a container',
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
  },
  'framework-request-patterns': {
    title: 'The patterns in a web request',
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
  },
}
