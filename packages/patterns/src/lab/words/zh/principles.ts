import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/principles.ts`. */
export const principles: LessonWords = {
  'pattern-single-responsibility': {
    title: '单一职责原则：会打印的购物篮',
    summary: '换一台打印机，不应该影响价格的计算。',
    steps: {
      problem: {
        text: '这个购物篮既计算价格，又负责打印，所以有两个引起它变化的原因。',
      },
      before: {
        text: '为了打印，购物篮要调用打印机。修改打印的代码时，可能会不小心改坏价格。',
      },
      after: {
        text: '把打印拆分到 receipt 中。购物篮只负责计价，不再依赖打印机。',
      },
      use: {
        text: '**单一职责原则**：一个类应该只有一个引起它变化的原因。但总是一起变化的职责不必拆分。',
      },
    },
    remember: [
      '一个类只应有一个引起它变化的原因。',
      '因不同原因而变化的部分要分开。',
      '总是一起变化的部分不要拆开。',
    ],
    elsewhere: ['Spring：`BeanDefinitionReader` 读取定义，`BeanFactory` 创建 bean'],
    topics: [{ name: '单一职责', also: ['单一职责原则', 'SRP', 'SOLID'], isOnMap: true }],
  },
  'pattern-open-closed': {
    title: '开闭原则：增加格式，不改代码',
    summary: '通过扩展支持新格式，不修改原有代码。',
    steps: {
      problem: {
        text: '导出器能写 text 格式。现在客户端还想要 lines 格式。',
      },
      before: {
        text: '导出器把支持的格式写死了，只能抛出异常。要新增格式，就得修改已经稳定的代码。',
      },
      after: {
        text: '改为从注册表获取格式。新增 lines 只需注册一个实现类，导出器不用修改。',
      },
      cost: {
        text: '**开闭原则**：对扩展开放，对修改关闭，避免改动引入新的缺陷。但只有一种格式时，这样做属于过度设计。',
      },
    },
    remember: [
      '对扩展开放，对修改关闭。',
      '新功能通过实现抽象来添加。',
      '只在预计会变化的地方设置扩展点。',
    ],
    elsewhere: ['JDK：`ServiceLoader`', 'Spring：`BeanPostProcessor`'],
    topics: [{ name: '开闭原则', also: ['开放封闭原则', 'OCP'], isOnMap: true }],
  },
  'pattern-liskov-substitution': {
    title: '里氏替换原则：正方形不是长方形',
    summary: '在几何中，正方形是长方形；在这个程序里却不是。',
    steps: {
      problem: {
        text: '**里氏替换原则**：凡是使用父类的地方，都应该能换成子类。下面对长方形及其子类执行相同的调用来验证。',
      },
      base: {
        text: '长方形先把宽设为 2，再把高设为 3。面积是 6，和调用方预期的一样。',
        ask: '正方形总是同时改变两条边。经过同样的调用，它的面积是多少？',
        answer: '最后一次调用把两条边都设为 3，所以面积是 9，而不是 6。',
      },
      square: {
        text: '正方形的面积与父类不一致。按父类的约定，调用方期望得到 6，结果却错了。',
      },
      logged: {
        text: '这个子类只是额外记录了面积，没有改变父类的行为，所以可以替换父类。',
      },
      use: {
        text: '子类可以扩展父类的功能，但不能改变父类的约定。做不到这一点，就不要继承。',
      },
    },
    remember: [
      '凡是父类能用的地方，子类都必须能用。',
      '子类不能加强前置条件，也不能削弱后置条件。',
      '父类的测试应当对每个子类都通过。',
    ],
    elsewhere: ['JDK 中的反例：`Timestamp.equals` 与 `Date.equals` 不对称'],
    topics: [{ name: '里氏替换', also: ['里氏替换原则', '里氏代换', 'LSP'], isOnMap: true }],
  },
  'pattern-interface-segregation': {
    title: '接口隔离原则：只依赖用得到的方法',
    summary: '访客只想打印，结果所有设置都丢了。',
    steps: {
      problem: {
        text: '一体机的接口很臃肿，包含打印、扫描和重置。访客只需要打印，却依赖了整个接口。',
      },
      before: {
        text: '访客误调用了 reset，所有设置都丢了。',
      },
      after: {
        text: '**接口隔离原则**：客户端不应依赖它不需要的方法。现在访客拿到的接口只有 `print`，不可能再误调 `reset`。',
      },
      cost: {
        text: '接口越小，误用的机会越少。但如果所有客户端都用到全部方法，就不必拆分。',
      },
    },
    remember: [
      '客户端不应依赖它用不到的方法。',
      '多个专门的小接口好过一个臃肿的大接口。',
      '一个类可以同时实现这些接口。',
    ],
    elsewhere: [
      'JDK：`Readable`、`Appendable`、`Closeable`',
      'Spring：`BeanNameAware`、`BeanFactoryAware`',
    ],
    topics: [{ name: '接口隔离', also: ['接口隔离原则', 'ISP'], isOnMap: true }],
  },
  'pattern-dependency-inversion': {
    title: '依赖倒置原则：面向接口编程',
    summary: '报表应该能用任何数据库，测试时也能不用数据库。',
    steps: {
      problem: {
        text: '报表要把所有订单加起来。订单在数据库里，但没有数据库时，报表也应该能运行。',
      },
      before: {
        text: '高层的报表直接依赖低层的数据库。单元测试离不开数据库，表结构一变，报表也要改。',
      },
      port: {
        text: '改为由报表定义一个接口 port，只声明自己需要的数据：订单金额。',
      },
      adapter: {
        text: '低层的适配器实现这个接口，SQL 只出现在这里。测试时可以换成返回固定数据的实现。',
      },
      cost: {
        text: '**依赖倒置原则**：高层模块不依赖低层模块，两者都依赖抽象。很小的程序不必如此。',
      },
    },
    remember: [
      '高层模块和低层模块都依赖抽象。',
      '接口由使用方定义。',
      '依赖注入是提供具体实现的一种方式。',
    ],
    elsewhere: ['JDBC：`DataSource`', 'Spring：`PlatformTransactionManager`'],
    topics: [
      {
        name: '依赖倒置',
        also: ['依赖倒置原则', '依赖反转', '面向接口编程', 'DIP'],
        isOnMap: true,
      },
    ],
  },
  'pattern-law-of-demeter': {
    title: '迪米特法则：订单寄往哪个城市',
    summary: '为了查一个城市，商店依赖了三个类。',
    steps: {
      problem: {
        text: '商店要查询订单的收货城市。订单持有顾客，顾客持有地址。',
      },
      before: {
        text: '商店通过链式调用访问了三个对象。其中任何一个类变化，商店都要跟着改。',
      },
      after: {
        text: '现在商店只调用订单，由订单委托给顾客，顾客再委托给地址。',
      },
      cost: {
        text: '**迪米特法则**又叫最少知道原则：只和直接的朋友通信，以降低耦合。代价是多了一些转发方法。',
      },
    },
    remember: [
      '只和直接的朋友通信。',
      '一连串 getter 让调用方依赖沿途的每个类。',
      '代价是多出一些转发方法。',
    ],
    elsewhere: ['PMD：`LawOfDemeter` 规则'],
    topics: [{ name: '迪米特法则', also: ['最少知道原则', '最少知识原则', 'LoD'], isOnMap: true }],
  },
  'pattern-composite-reuse': {
    title: '组合复用（合成复用）原则：计数器为什么多数了一遍',
    summary: '列表里放进两个元素，计数器却说有四个。',
    steps: {
      problem: {
        text: '程序需要一个会计数的列表。于是写了列表的子类，在 add 和 addAll 两个方法里都计数。',
      },
      inside: {
        text: '`addAll` 已经计数两次。而父类的 `addAll` 内部会逐个调用 `add`，于是重复计数。',
      },
      wrong: {
        text: '只添加了两个元素，计数却是 4。继承使子类依赖了父类的实现细节。',
      },
      after: {
        text: '改用组合：计数器持有列表，而不是继承它。列表的内部调用不再影响计数，结果是 2。',
      },
      use: {
        text: '**合成复用原则**：优先使用组合，而不是继承。只有确实满足里氏替换时，才使用继承。',
      },
    },
    remember: [
      '优先使用组合，而不是继承。',
      '继承是白箱复用：子类依赖父类的内部实现。',
      '组合是黑箱复用：只依赖接口。',
    ],
    elsewhere: ['JDK：`HashSet` 持有 `HashMap`；`Stack extends Vector` 是反例'],
    topics: [
      {
        name: '组合复用',
        also: ['组合复用原则', '合成复用', '合成复用原则', '组合优于继承', 'CARP'],
        isOnMap: true,
      },
    ],
  },
}
