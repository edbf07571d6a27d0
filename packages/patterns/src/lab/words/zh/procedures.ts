import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/procedures.ts`. */
export const procedures: LessonWords = {
  'pattern-template-method': {
    title: '模板方法模式：顺序固定，步骤开放',
    summary: '付款失败了，账户仍然必须释放。',
    steps: {
      problem: {
        text: '每次转账都要取得账户、处理、再释放账户。如果每个类都重写这些步骤，总有一个会忘记释放。',
      },
      order: {
        text: '这里用的是模板方法模式（Template Method）：基类 Procedure 按固定顺序调用各个步骤，子类 Transfer 只说明每一步做什么。',
      },
      fails: {
        text: '第二次转账金额太大，处理时抛出了错误。',
        ask: '哪一步仍然会执行？',
        answer: '无论成功还是失败，基类都会调用 release。',
        choices: { succeeded: 'succeeded', release: 'release' },
      },
      released: {
        text: '虽然处理失败，账户还是释放了。子类不必记住这件事。',
      },
      cost: {
        text: '许多任务的顺序相同时，适合用这个模式。如果各个步骤来自不同的地方，就改为传入函数。',
      },
    },
    remember: [
      '基类固定算法的步骤顺序。',
      '子类实现具体步骤和钩子方法。',
      '清理工作写在基类中，子类不会遗漏。',
    ],
    elsewhere: [
      'JDK：`AbstractList`、`AbstractQueuedSynchronizer`',
      'Spring：`AbstractApplicationContext.refresh`',
      'MyBatis：`BaseExecutor`',
    ],
    topics: [{ name: '模板方法', also: ['模板方法模式', '模板模式', '钩子方法'], isOnMap: true }],
  },
  'pattern-strategy': {
    title: '策略模式：大小决定打包方式',
    summary: '大数据和小数据用不同的方式打包。',
    steps: {
      problem: {
        text: '客户端有两种方式打包数据。如果客户端自己用 if 选择，每增加一种方式都要修改客户端。',
      },
      large: {
        text: '在策略模式（Strategy）中，由选择器询问每种方式是否支持这个大小。5,000 字节足够用 deflate，客户端就得到了它。',
      },
      small: {
        text: '10 字节对 deflate 来说太少。选择器接着询问下一种方式，store 可以处理。',
      },
      use: {
        text: '客户端每次都是同样的两个调用。要增加第三种方式，只需在选择器的列表里加一项。',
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
    summary: '请求要先经过日志和守卫，才会得到回答。',
    steps: {
      problem: {
        text: '每个请求都要记录和检查。如果服务器的每个部分都自己做，总有一个部分会忘记检查。',
      },
      refused: {
        text: '责任链模式（Chain of Responsibility）把处理者连成一条链。第一个请求没有令牌，守卫直接回答，最后一环根本看不到它。',
      },
      passed: {
        text: '第二个请求带有令牌，守卫把它传下去。回答再经过守卫和日志原路返回。',
      },
      twice: {
        text: '这个守卫有错误：它把同一个请求传了两次。责任链拒绝第二次，所以请求只被处理一次。',
      },
      cost: {
        text: '增加一项检查就是增加一环，其他环不变。如果每一步总要执行，用一个函数列表就够了。',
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
    summary: '数据源没有尽头，程序却能结束。',
    steps: {
      problem: {
        text: '数据源依次给出 1、2、3……没有尽头。客户端只要前两个奇数，不可能先读完所有的数。',
      },
      demand: {
        text: '在迭代器模式（Iterator）中，客户端一次要一个元素。直到这时，序列才从数据源读一个数。',
        ask: '为了找到两个奇数，序列要读几个数？',
        answer: '三个：1、2、3。一个也不多读。',
      },
      skips: {
        text: '2 不是奇数，所以序列继续读下一个数。客户端并不知道。',
      },
      closes: {
        text: '客户端拿到了两个数，序列就关闭数据源。如果数据源是打开的文件，也会这样关闭。',
      },
      cost: {
        text: '数据很长、又不一定要读完时，适合用迭代器。对小数组来说，数组自己的方法更清楚，也更快。',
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
    summary: '第二页先到，读者却仍然先拿到第一页。',
    steps: {
      problem: {
        text: '程序要获取三个页面。一个一个取太慢，一次全取又可能让服务器承受不了。',
      },
      together: {
        text: '异步迭代器（asynchronous iterator）同时获取两个页面：a 和 b。页面 c 要等待。',
      },
      order: {
        text: '页面 b 比 a 先准备好。但结果保持原来的顺序，所以客户端还是先得到 a。',
      },
      next: {
        text: '客户端取走了一个页面，空出了位置。现在序列开始获取页面 c。',
      },
      cost: {
        text: '限制数量可以保护服务器和内存。如果只有几个元素，用 Promise.all 就够了。',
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
    title: '访问者模式：一次遍历，由访问者指路',
    summary: '同一段遍历文件夹的代码，可以完成许多不同的任务。',
    steps: {
      problem: {
        text: '一个程序统计文件，另一个程序查找文件。两者都要遍历所有文件夹，这段遍历的代码只应该写一次。',
      },
      visits: {
        text: '在访问者模式（Visitor）中，遍历函数了解文件夹，访问者了解任务。每到一处，遍历函数都问访问者接下来怎么走。',
      },
      skips: {
        text: '访问者不需要文件夹 old，回答 skip-subtree。于是遍历跳过里面的所有内容。',
      },
      ends: {
        text: '访问者找到了要找的文件，回答 terminate。遍历到此结束，d.ts 不会被访问。',
      },
      cost: {
        text: '增加一项任务就是增加一个访问者，遍历的代码不变。但是增加一种节点，就要修改每个访问者。',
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
