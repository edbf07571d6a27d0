import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/wrapping.ts`. */
export const wrapping: LessonWords = {
  'pattern-proxy': {
    title: '代理模式：远程对象前面的守卫',
    summary: '客户端和报告之间，还有两个对象。',
    steps: {
      problem: {
        text: '报告在另一台计算机上。客户端可以查询页数，但不能销毁报告。',
      },
      refused: {
        text: '所以报告前面有一个守卫，客户端调用的是守卫。它是一个代理（Proxy）：它拒绝了 shred，没有发送任何消息。',
      },
      allowed: {
        text: 'pages 是允许的，所以守卫把调用传下去。守卫和报告有相同的方法，客户端看不出区别。',
      },
      remote: {
        text: '第二个代理 remote 把调用发送到另一台计算机，由那里的报告回答。',
      },
      cost: {
        text: '这样就加上了权限检查和网络，而报告没有修改。但每个代理都要花时间，看起来是本地的调用也可能失败。',
      },
    },
    remember: [
      '代理与目标对象接口相同，并控制对它的访问。',
      'JDK 动态代理要求目标实现接口。',
      'JDK 代理可以嵌套：一个代理可以是另一个代理的目标。',
    ],
    elsewhere: ['JDK：`Proxy.newProxyInstance`、`InvocationHandler`', 'MyBatis：`MapperProxy`'],
    topics: [
      { name: '代理', also: ['代理模式', '静态代理', '保护代理', '远程代理'], isOnMap: true },
      {
        name: 'JDK 动态代理',
        also: ['JDK 代理', '动态代理', 'InvocationHandler', '嵌套代理'],
        step: 'remote',
      },
    ],
  },
  'pattern-proxy-subclass': {
    title: 'CGLIB 代理：子类能拦截自调用',
    summary: '一种代理漏掉了一次调用，另一种看到了。',
    steps: {
      problem: {
        text: '代理（Proxy）应该看到对 greeter 的每一次调用。greet 方法会调用同一个对象的 name 方法。',
        ask: '客户端调用 greet。站在对象前面的代理能看到几次调用？',
        answer: '代理只能看到来自外部的调用。',
      },
      front: {
        text: '代理看到了 greet。对 name 的调用发生在对象内部，所以代理漏掉了它。',
      },
      subclass: {
        text: '现在代理是一个子类，代理和 greeter 是同一个对象。所以对 name 的调用也会经过代理。',
      },
      cost: {
        text: '如果由代理开启事务或检查权限，这一点就很重要。默认情况下，在 Spring 中对象调用自己时，两者都不会执行。',
      },
    },
    remember: [
      'CGLIB 代理是目标类的子类，不需要接口。',
      '它不能拦截 `final` 方法，也不能对代理类再做一层代理。',
      'Spring 的子类代理把调用转给目标对象，所以同样拦截不到自调用。',
    ],
    elsewhere: [
      'CGLIB：`Enhancer`、`MethodInterceptor`、`MethodProxy.invokeSuper`',
      'Spring：`proxyTargetClass = true`',
    ],
    topics: [
      {
        name: 'CGLIB',
        also: ['CGLIB 代理', 'CGLIB 动态代理', '子类代理', 'final 方法', 'JDK 和 CGLIB 的区别'],
        step: 'subclass',
      },
    ],
  },
  'pattern-facade': {
    title: '门面模式（外观模式）：一次调用完成整个事务',
    summary: '客户端只做一次简单的调用，其余步骤由外观按顺序完成。',
    steps: {
      problem: {
        text: '要修改一行数据，程序必须依次开始事务、准备语句、执行、关闭语句、提交、释放连接。如果总是忘记释放，很快就没有连接可用了。',
      },
      inside: {
        text: '这里的外观（Facade）叫 template，它会完成所有这些调用。客户端只需要说明修改什么。',
      },
      done: {
        text: '修改已经提交，连接可以给别人使用了。',
      },
      failed: {
        text: '这一次，表不存在。外观关闭语句，并撤销这个事务的所有修改。',
      },
      cost: {
        text: '失败之后，连接同样会释放。如果外观提供的功能不够，程序仍然可以直接使用连接。',
      },
    },
    remember: [
      '门面为子系统提供一个简单的入口。',
      '调用顺序和清理工作都由它负责。',
      '需要更多功能时，仍可直接使用子系统。',
    ],
    elsewhere: ['Spring：`JdbcTemplate`、`JdbcUtils`', 'Tomcat：`RequestFacade`'],
    topics: [{ name: '门面', also: ['门面模式', '外观', '外观模式'], isOnMap: true }],
  },
  'pattern-decorator': {
    title: '装饰器模式：给函数加上重试和缓存',
    summary: '函数有了新的能力，代码却没有修改。',
    steps: {
      problem: {
        text: '函数 fetch 负责获取页面，但有时得不到回答。它应该能重试，还能记住页面，而代码不能修改。',
      },
      fails: {
        text: 'fetch 外面有两层装饰器（Decorator）：里层是 cached，外层是 retrying。第一次尝试失败，错误传到 retrying。',
      },
      again: {
        text: 'retrying 再次调用，这次得到了页面。返回的途中，cached 把页面保存下来。',
        ask: '客户端再次请求同一个页面。fetch 会被调用几次？',
        answer: '页面已经在缓存中。',
      },
      cached: {
        text: '调用到 cached 就结束了，因为它已经有这个页面。所以没有调用 fetch。',
      },
      cost: {
        text: '每一层都可以用在任何函数外面。但顺序很重要：限时放在重试里层，每次尝试各自限时；放在外层，所有尝试共用一个时限。',
      },
    },
    remember: [
      '装饰器增加功能，但不改变接口。',
      '装饰器可以在运行时叠加，不必为每种组合写一个子类。',
      '叠加的顺序会影响结果。',
    ],
    elsewhere: [
      'JDK：`BufferedInputStream` 包装 `InputStream`',
      'MyBatis：`CachingExecutor`、`LruCache`',
    ],
    topics: [
      {
        name: '装饰器',
        also: ['装饰器模式', '装饰者模式', '包装器', 'InputStream'],
        isOnMap: true,
      },
    ],
  },
  'pattern-adapter': {
    title: '适配器模式：旧代码，新接口',
    summary: '在客户端和旧代码之间加一层转换。',
    steps: {
      problem: {
        text: '客户端想调用 read 和 write。程序里有一个 Map，它的方法却叫 get 和 set。',
      },
      renamed: {
        text: '客户端调用 write，适配器（Adapter）就调用 set。客户端和 Map 都不用修改。',
      },
      promised: {
        text: '旧函数把结果交给回调函数，而客户端想要 promise。另一个适配器负责转换。',
      },
      failed: {
        text: '错误也会转换。旧函数把错误交给回调函数，promise 就以这个错误失败。',
      },
      cost: {
        text: '适配器适合不能修改的代码。如果是自己的代码，直接修改接口就好。',
      },
    },
    remember: [
      '适配器把一种接口转换成另一种接口。',
      '客户端和被适配者都不用修改。',
      '装饰器保持接口不变，适配器则改变接口。',
    ],
    elsewhere: [
      'JDK：`InputStreamReader`、`Arrays.asList`',
      'Spring：`HandlerAdapter`、`AdvisorAdapter`',
    ],
    topics: [{ name: '适配器', also: ['适配器模式', 'HandlerAdapter'], isOnMap: true }],
  },
  'pattern-delegate': {
    title: '委派模式：类加载器的双亲委派',
    summary: '核心已经定义的内容，插件无法替换。',
    steps: {
      problem: {
        text: '应用通过插件加载定义。插件和核心都能定义 text，而插件总是先问核心。',
        ask: '应用会得到谁的 text？',
        answer: '核心有 text，所以插件不会再定义自己的。',
        choices: { core: '核心的', plugin: '插件的' },
      },
      core: {
        text: '应用得到了核心的 text。插件只是把请求转交给核心，这就是委派（Delegate）。',
      },
      own: {
        text: '核心没有 table。这时插件才自己定义它。',
      },
      kept: {
        text: '应用再次请求 table。插件已经记住了它，不用再问别人。',
      },
      cost: {
        text: 'Java 的类加载也是这样，称为双亲委派，所以程序库无法替换 String 类。如果允许插件替换定义，就应该先问插件。',
      },
    },
    remember: [
      '委派者把任务交给别的对象去做。',
      '类加载器先查缓存，再问父加载器，最后才自己加载。',
      '因此任何类库都不能替换核心类。',
    ],
    elsewhere: [
      'JDK：`ClassLoader.loadClass`',
      'Spring：`DispatcherServlet`、`BeanDefinitionParserDelegate`',
    ],
    topics: [
      { name: '委派', also: ['委派模式', '委托'], isOnMap: true },
      { name: '双亲委派', also: ['双亲委派模型', '类加载器', 'ClassLoader'], step: 'core' },
    ],
  },
}
