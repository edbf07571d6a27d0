import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/principles.ts`. */
export const principles: LessonWords = {
  'pattern-single-responsibility': {
    title: '单一职责原则：会打印的购物篮',
    summary: '换一台打印机，不应该影响价格的计算。',
    steps: {
      problem: {
        text: '这个购物篮既计算价格，又负责打印。所以有两个原因会让它修改：价格和纸张。',
      },
      before: {
        text: '为了打印，购物篮要调用打印机。修改打印的代码时，可能会不小心改坏价格。',
      },
      after: {
        text: '现在由收据负责打印，购物篮只计算价格，不再认识打印机。',
      },
      use: {
        text: '单一职责原则（Single Responsibility）：一个类只有一个修改的原因，也可以单独测试。总是一起修改的东西，不要拆开。',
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
    summary: '程序学会了新格式，旧代码保持不变。',
    steps: {
      problem: {
        text: '导出器能写 text 格式。现在客户端还想要 lines 格式。',
      },
      before: {
        text: '导出器的格式列表是固定的，所以它拒绝了。要增加格式，就得修改已经正常工作的代码。',
      },
      after: {
        text: '现在格式来自注册表。导出器向注册表要 lines，导出器自己的代码不变。',
      },
      cost: {
        text: '开闭原则（Open–Closed）：对扩展开放，对修改关闭，旧代码就不会出错。但只有一种格式时，注册表只会让代码更难读。',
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
        text: '里氏替换原则（Liskov Substitution）：能使用长方形的代码，也应该能使用它的每个子类。这里的契约对两者做同样的调用来检查。',
      },
      base: {
        text: '长方形先把宽设为 2，再把高设为 3。面积是 6，和调用者预期的一样。',
        ask: '正方形总是同时改变两条边。经过同样的调用，它的面积是多少？',
        answer: '最后一次调用把两条边都设为 3，所以面积是 9，而不是 6。',
      },
      square: {
        text: '正方形的面积和基类的不同。以为面积是 6 的调用者，现在得到了错误的结果。',
      },
      logged: {
        text: '这个子类只是记下每次的面积。它给出同样的结果，所以可以代替长方形。',
      },
      use: {
        text: '只有当子类遵守基类的每一个承诺时，才使用继承。否则就写两个独立的类。',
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
    title: '接口隔离原则：访客和大机器',
    summary: '访客只想打印，结果所有设置都丢了。',
    steps: {
      problem: {
        text: '一台机器能打印、扫描和重置自己。访客只想打印，却拿到了整台机器。',
      },
      before: {
        text: '访客误调用了 reset，所有设置都丢了。',
      },
      after: {
        text: '接口隔离原则（Interface Segregation）：客户端只依赖自己用到的方法。现在访客得到的视图只有 print，没有 reset，同样的错误不会再发生。',
      },
      cost: {
        text: '客户端看到的越少，能弄坏的也越少。如果所有客户端都用到所有方法，一个接口就够了。',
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
    title: '依赖倒置原则：报表说出自己的需要',
    summary: '报表应该能用任何数据库，测试时也能不用数据库。',
    steps: {
      problem: {
        text: '报表要把所有订单加起来。订单在数据库里，但没有数据库时，报表也应该能运行。',
      },
      before: {
        text: '报表向数据库发送 SQL。所以连测试也需要这个数据库，表结构一变，报表也要修改。',
      },
      port: {
        text: '现在报表只说明自己需要什么：金额。这个接口属于报表，叫作端口（port）。',
      },
      adapter: {
        text: '适配器回答这个调用，只有它懂 SQL。测试时可以换成给出固定数字的适配器。',
      },
      cost: {
        text: '依赖倒置原则（Dependency Inversion）：报表不再依赖数据库，两者都依赖端口。小程序不需要这样做。',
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
    summary: '商店只想知道一个城市，却问了三个对象。',
    steps: {
      problem: {
        text: '商店需要知道订单寄往的城市。订单认识顾客，顾客知道地址。',
      },
      before: {
        text: '商店依次问了这三个对象。只要其中一个改变，商店也要跟着修改。',
      },
      after: {
        text: '现在商店只问订单。订单问顾客，顾客再问地址。',
      },
      cost: {
        text: '迪米特法则（Law of Demeter）：每个对象只和邻居交谈，修改就不会扩散。代价是每个对象都多一个方法。',
      },
    },
    remember: [
      '只和直接的朋友通信。',
      '一连串 getter 让调用者依赖沿途的每个类。',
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
        text: 'addAll 已经数过两个元素。然后列表自己又对每个元素调用 add，于是又数了一遍。',
      },
      wrong: {
        text: '只有两个元素，计数器却说是 4。子类并不知道列表内部怎么工作。',
      },
      after: {
        text: '现在计数器持有一个列表，不再继承它。它只看到客户端的调用，所以数出来是 2。',
      },
      use: {
        text: '合成复用原则（Composite Reuse）：只是想使用一个对象，就持有它。只有新类遵守旧类的每一个承诺时，才继承。',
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
