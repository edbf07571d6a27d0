import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/procedures.ts`. */
export const procedures: LessonWords = {
  'pattern-template-method': {
    title: '模板方法模式：父类定流程，子类填步骤',
    summary: '付款失败了，账户仍然必须释放。',
    steps: {
      problem: {
        text: '每次转账都要获取账户、执行业务、释放账户。如果每个类都自己写一遍流程，难免有人忘记释放。',
      },
      order: {
        text: '父类 Procedure 的**模板方法**定义了算法骨架，子类 Transfer 只实现其中的各个步骤。',
      },
      fails: {
        text: '第二次转账余额不足，抛出异常。',
        ask: '哪一步仍然会执行？',
        answer: '无论成功还是失败，父类都会调用 release。',
        choices: { succeeded: 'succeeded', release: 'release' },
      },
      released: {
        text: '业务虽然失败，账户仍然被释放了。这由父类保证，子类无须关心。',
      },
      cost: {
        text: '流程固定、个别步骤不同时，适合用模板方法。如果各步骤需要自由组合，改用回调更灵活。',
      },
    },
    remember: [
      '父类固定算法的步骤顺序。',
      '子类实现具体步骤和钩子方法。',
      '清理工作写在父类中，子类不会遗漏。',
    ],
    elsewhere: [
      'JDK：`AbstractList`、`AbstractQueuedSynchronizer`',
      'Spring：`AbstractApplicationContext.refresh`',
      'MyBatis：`BaseExecutor`',
    ],
    topics: [{ name: '模板方法', also: ['模板方法模式', '模板模式', '钩子方法'], isOnMap: true }],
  },
  'pattern-strategy': {
    title: '策略模式：按数据大小选择压缩算法',
    summary: '把算法封装成可以互相替换的策略。',
    steps: {
      problem: {
        text: '有两种压缩算法可选。如果在客户端用 if-else 判断，每新增一种算法都要修改客户端。',
      },
      large: {
        text: '**策略模式**把每种算法封装成一个策略，由选择器挑选。5,000 字节的数据适用 deflate。',
      },
      small: {
        text: '10 字节的数据不值得压缩，deflate 不支持，于是选中了 store。',
      },
      use: {
        text: '无论选中哪种策略，客户端的代码都相同。新增算法只需再注册一个策略。',
      },
    },
    remember: [
      '每种算法都是一个对象，接口相同。',
      '用选择对象代替一长串 `if` 和 `else`。',
      '新增策略不必修改客户端。',
    ],
    elsewhere: ['JDK：`Comparator`、`RejectedExecutionHandler`', 'Spring：`InstantiationStrategy`'],
    topics: [{ name: '策略', also: ['策略模式'], isOnMap: true }],
  },
  'pattern-chain-of-responsibility': {
    title: '责任链模式：请求依次经过日志和鉴权',
    summary: '请求沿着链传递，每个处理者都可以拦截或放行。',
    steps: {
      problem: {
        text: '每个请求都要记录日志并鉴权。如果分散在各个业务方法里，难免会有遗漏。',
      },
      refused: {
        text: '**责任链**把处理者串成一条链。第一个请求没有令牌，被鉴权处理者 guard 拦截，不再向后传递。',
      },
      passed: {
        text: '第二个请求带有令牌，鉴权通过后放行。响应再沿着链原路返回。',
      },
      twice: {
        text: '这个处理者有缺陷，把同一个请求放行了两次。责任链拒绝了第二次，请求只处理一次。',
      },
      cost: {
        text: '新增校验只需增加一个处理者，其他处理者不受影响。如果每一步都必须执行，依次调用即可。',
      },
    },
    remember: [
      '每个处理者要么处理请求，要么交给下一个。',
      '发送者不必知道最终由谁处理。',
      '响应按相反的顺序沿链返回。',
    ],
    elsewhere: ['Servlet：`Filter`、`FilterChain`', 'Netty：`ChannelPipeline`'],
    topics: [{ name: '责任链', also: ['责任链模式', '职责链', '过滤器链'], isOnMap: true }],
  },
  'pattern-iterator': {
    title: '迭代器模式：需要时才取元素',
    summary: '按需遍历，无限序列也能处理。',
    steps: {
      problem: {
        text: '数据源是无限序列 1、2、3……客户端只要前两个奇数，不可能先全部读出来。',
      },
      demand: {
        text: '客户端通过**迭代器**逐个获取元素。每调用一次 `next`，才从数据源读取。',
        ask: '为了找到两个奇数，序列要读几个数？',
        answer: '三个：1、2、3。一个也不多读。',
      },
      skips: {
        text: '2 不是奇数，迭代器跳过它继续读取，客户端对此没有感知。',
      },
      closes: {
        text: '取够两个数后，迭代器关闭数据源。如果数据源是文件，也会在这时关闭。',
      },
      cost: {
        text: '迭代器隐藏了集合的内部结构，适合数据量大、又不一定读完的场景。小数组直接遍历即可。',
      },
    },
    remember: [
      '迭代器逐个给出元素，并隐藏存储结构。',
      '惰性迭代器只读取客户端需要的元素。',
      '提前结束遍历时，必须关闭数据源。',
    ],
    elsewhere: ['JDK：`Iterator`、`Stream`', 'MyBatis：`Cursor`'],
    topics: [{ name: '迭代器', also: ['迭代器模式', '游标'], isOnMap: true }],
  },
  'pattern-iterator-async': {
    title: '异步迭代器：同时取两个，顺序不变',
    summary: '并发获取，按顺序返回。',
    steps: {
      problem: {
        text: '程序要获取三个页面。串行太慢，全部并发又可能压垮服务器。',
      },
      together: {
        text: '**异步迭代器**把并发数限制为两个：先获取 a 和 b，c 排队等待。',
      },
      order: {
        text: '页面 b 比 a 先准备好。但结果保持原来的顺序，所以客户端还是先得到 a。',
      },
      next: {
        text: '客户端取走了一个页面，空出了位置。现在序列开始获取页面 c。',
      },
      cost: {
        text: '限制并发数可以保护服务器，也能控制内存占用。元素很少时，用 `Promise.all` 即可。',
      },
    },
    remember: [
      '并发上限限制了在途任务的数量。',
      '结果保持请求的顺序。',
      '消费者慢，数据源也随之放慢，这就是背压。',
    ],
    elsewhere: ['JDK：`Flow.Subscription.request`', 'Reactor：`Flux.flatMapSequential`'],
    topics: [{ name: '异步迭代器', also: ['背压'] }],
  },
  'pattern-visitor': {
    title: '访问者模式：遍历与操作分离',
    summary: '同一套目录遍历逻辑，可以搭配不同的操作。',
    steps: {
      problem: {
        text: '统计文件和查找文件都要遍历目录，遍历逻辑不应重复。',
      },
      visits: {
        text: '**访问者模式**把数据结构与操作分开。`walk` 负责遍历，每到一个节点就回调访问者，由返回值决定如何继续。',
      },
      skips: {
        text: '访问者对目录 old 返回 skip-subtree，整个子目录被跳过。',
      },
      ends: {
        text: '访问者找到目标文件，返回 terminate。遍历结束，不再访问 d.ts。',
      },
      cost: {
        text: '新增操作只需增加一个访问者。但新增一种节点类型，所有访问者都要修改。',
      },
    },
    remember: [
      '数据结构负责遍历，访问者负责操作。',
      '新增操作，只需新增一个访问者。',
      '新增元素类型，每个访问者都要修改。',
    ],
    elsewhere: ['JDK：`FileVisitor`、`Files.walkFileTree`', 'Spring：`BeanDefinitionVisitor`'],
    topics: [{ name: '访问者', also: ['访问者模式', 'FileVisitor', '双分派'], isOnMap: true }],
  },
}
