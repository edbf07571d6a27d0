import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/wrapping.ts`. */
export const wrapping: LessonWords = {
  'pattern-proxy': {
    title: '代理模式：保护代理与远程代理',
    summary: '不修改目标对象，为它加上权限控制和远程调用。',
    steps: {
      problem: {
        text: '目标对象 report 部署在远程服务器上。客户端可以查询页数，但无权销毁它。',
      },
      refused: {
        text: '客户端调用的是**保护代理** guard。它拦截了 `shred`，请求不会到达目标对象。',
      },
      allowed: {
        text: '`pages` 通过了权限校验，代理将它转发出去。代理与目标对象实现同一个接口，对客户端是透明的。',
      },
      remote: {
        text: '**远程代理** remote 再把调用发往远程服务器，由目标对象执行。可见 JDK 动态代理是可以嵌套的。',
      },
      cost: {
        text: '目标类一行未改，就增强了权限控制和远程调用。代价是每层代理都有开销，看似本地的调用也可能失败。',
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
    summary: '子类代理能拦截自调用，但不能代理 final 方法，也不能嵌套。',
    steps: {
      problem: {
        text: '我们希望代理拦截 greeter 的所有方法。其中 `greet` 会调用同一个对象的 `name`，也就是自调用。',
        ask: '客户端调用 greet。持有目标对象的代理能拦截几次调用？',
        answer: '这种代理只能拦截来自外部的调用。',
      },
      front: {
        text: '代理拦截到了 `greet`。`name` 是目标对象内部的自调用，不经过代理。',
      },
      subclass: {
        text: 'CGLIB 生成目标类的子类，代理和目标是同一个对象，所以自调用 `name` 也被拦截了。',
      },
      cost: {
        text: '事务和权限校验都依赖代理，所以这一点很关键。Spring 的代理把调用转给另一个目标对象，因此自调用时两者都会失效。',
      },
      final: {
        text: '子类不能重写 `final` 方法，所以对 `id` 的调用绕过了代理，而且不会报错。`final` 类则根本无法代理。',
      },
      nested: {
        text: 'CGLIB 不能再次代理自己生成的代理类，否则生成的方法会重名。JDK 动态代理可以嵌套，Lockstep 的 `subclassProxy` 也可以。',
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
    summary: '客户端只调用门面，由门面依次调用子系统。',
    steps: {
      problem: {
        text: '修改一行数据，要依次开启事务、预编译、执行、关闭语句、提交、释放连接。一旦忘记释放，连接池很快就会耗尽。',
      },
      inside: {
        text: '**门面** template 封装了这些步骤，客户端只需给出 SQL。',
      },
      done: {
        text: '事务已提交，连接也已释放。',
      },
      failed: {
        text: '这次表不存在。门面关闭语句，并回滚事务。',
      },
      cost: {
        text: '即使失败，连接也会释放。门面并不禁止直接访问子系统，需要时仍可以自己操作连接。',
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
    summary: '不修改原有代码，动态地增强功能。',
    steps: {
      problem: {
        text: '`fetch` 负责获取页面，偶尔会超时。现在要为它增加重试和缓存，但不能修改它的代码。',
      },
      fails: {
        text: '给 `fetch` 套上两层**装饰器**：内层是 cached，外层是 retrying。第一次调用失败，异常传到 retrying。',
      },
      again: {
        text: 'retrying 重试成功。结果返回时，cached 将它写入缓存。',
        ask: '客户端再次请求同一个页面。fetch 会被调用几次？',
        answer: '页面已经在缓存中。',
      },
      cached: {
        text: '这次命中缓存，不再调用 `fetch`。',
      },
      cost: {
        text: '装饰器可以任意组合，但顺序有影响：超时放在重试内层，限制的是单次尝试；放在外层，限制的是总耗时。',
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
        text: '客户端需要的接口是 `read` 和 `write`，而现有的 Map 提供的是 `get` 和 `set`，两者不兼容。',
      },
      renamed: {
        text: '**适配器**把 `write` 转换成 `set`，客户端和 Map 都不用修改。',
      },
      promised: {
        text: '旧函数通过回调返回结果，客户端却需要 Promise。另一个适配器负责这种转换。',
      },
      failed: {
        text: '异常同样要适配：回调收到错误时，Promise 随之失败。',
      },
      cost: {
        text: '适配器适用于无法修改的代码。如果是自己的代码，直接重构接口更好。',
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
    summary: '先委派给父加载器，父加载器找不到才自己加载。',
    steps: {
      problem: {
        text: '应用通过子加载器 plugin 加载类。它和父加载器 core 都能加载 text，但它总是先委派给父加载器。',
        ask: 'text 由谁加载？',
        answer: '父加载器能加载 text，子加载器就不再加载。',
        choices: { core: '核心的', plugin: '插件的' },
      },
      core: {
        text: '应用得到的是 core 加载的 text。plugin 自己没有加载，只是把任务**委派**了出去。',
      },
      own: {
        text: '父加载器找不到 table，这时才由 plugin 自己加载。',
      },
      kept: {
        text: '再次加载 table 时，直接返回已加载的结果。',
      },
      cost: {
        text: '这就是 Java 的**双亲委派**，它保证 `String` 等核心类不会被替换。要允许插件覆盖，就得打破双亲委派，先自己加载。',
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
