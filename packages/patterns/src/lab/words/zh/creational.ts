import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/creational.ts`. */
export const creational: LessonWords = {
  'pattern-simple-factory': {
    title: '简单工厂：只需要格式的名称',
    summary: '客户端给出名称，就能得到合适的对象。',
    steps: {
      problem: {
        text: '客户端要保存一个列表，有时用 JSON，有时用 lines。如果由它自己调用构造函数，它就必须认识每一个类。',
      },
      makes: {
        text: '所以客户端向注册表请求 json。注册表知道这个名称对应哪种对象，并负责创建。这就是简单工厂（Simple Factory）。',
      },
      other: {
        text: '换一个名称，就得到另一个类的对象。两个对象都有 write 方法，所以用法相同。',
      },
      unknown: {
        text: '没有人注册过 xml，所以客户端马上得到一个错误。',
      },
      cost: {
        text: '增加新格式时，只需在注册表中添加一项，客户端不用修改。如果只有两三种固定的格式，用 switch 更简短。',
      },
    },
    remember: [
      '客户端只传名称，由工厂决定创建哪个类。',
      '用注册表代替 `switch`，新增产品就不必修改工厂。',
      '它是一种惯用法，不属于 GoF 的 23 种模式。',
    ],
    elsewhere: [
      'JDK：`Calendar.getInstance`、`MessageDigest.getInstance`',
      'Spring：`BeanFactory.getBean`',
    ],
    topics: [{ name: '简单工厂', also: ['简单工厂模式', '静态工厂', '工厂模式'], isOnMap: true }],
  },
  'pattern-factory-method': {
    title: '工厂方法模式：由子类创建对象',
    summary: '所有加载器都做同样的检查，只有一步不同。',
    steps: {
      problem: {
        text: '一个加载器从内存读取，另一个从磁盘读取。两者都要检查路径，但检查的代码应该只写一次。',
      },
      hook: {
        text: '所以 load 方法写在基类中。它先整理路径，再调用 resourceAt。',
      },
      makes: {
        text: '每个子类都有自己的 resourceAt，这就是工厂方法（Factory Method）。这个子类创建的对象从内存读取。',
      },
      refused: {
        text: '这个路径超出了允许的目录。基类直接拒绝，不会调用子类。',
      },
      cost: {
        text: '这样，新加载器的作者不会漏掉检查。如果没有共同的步骤，就不需要子类，传入一个函数即可。',
      },
    },
    remember: [
      '基类决定何时创建，子类决定创建什么。',
      '新增产品只需新增子类，原有代码不变。',
      '代价是每种产品都要有一个工厂类。',
    ],
    elsewhere: [
      'JDK：`Collection.iterator`',
      'Spring：`FactoryBean.getObject`、`DefaultResourceLoader.getResourceByPath`',
    ],
    topics: [{ name: '工厂方法', also: ['工厂方法模式'], isOnMap: true }],
  },
  'pattern-abstract-factory': {
    title: '抽象工厂模式：一个脚本，两种数据库',
    summary: '同一种数据库的部件互相匹配，混用会被拒绝。',
    steps: {
      problem: {
        text: 'PostgreSQL 和 MariaDB 中，名称和值的写法不同。同一个脚本应该在两种数据库上都能运行。',
      },
      first: {
        text: '脚本向抽象工厂（Abstract Factory）postgres 请求名称、值和语句。它们都符合 PostgreSQL 的写法，例如 "user" 和 $1。',
      },
      second: {
        text: '脚本对 mariadb 工厂做同样的调用。现在它们都符合 MariaDB 的写法，例如 `user` 和 ?。',
      },
      mixed: {
        text: '脚本误把 MariaDB 的语句交给了 postgres 工厂。工厂发现这些部件不是自己的，于是拒绝。',
      },
      cost: {
        text: '支持第三种数据库时，只需要再加一个工厂，脚本不用修改。但如果增加一种新部件，每个工厂都要修改。',
      },
    },
    remember: [
      '一个工厂创建一整个产品族。',
      '新增产品族，只需新增一个工厂。',
      '新增产品等级，每个工厂都要修改。',
    ],
    elsewhere: ['JDBC：`Connection` 创建同一驱动的 `Statement` 和 `Blob`'],
    topics: [
      { name: '抽象工厂', also: ['抽象工厂模式'], isOnMap: true },
      { name: '产品族', also: ['产品等级结构'], step: 'first' },
    ],
  },
  'pattern-singleton-lazy': {
    title: '懒汉式单例：第一次使用时才创建',
    summary: '第一个调用者创建表，后来的调用者共用它。',
    steps: {
      problem: {
        text: '程序需要一张表，而且只要一张，但创建它的代价很高。所以函数 lazy 等到有人请求时才创建。这就是懒汉式单例（lazy Singleton）。',
      },
      fails: {
        text: '第一次创建失败，调用者得到错误。lazy 什么也没有保存，所以下一次调用会重新创建。',
      },
      made: {
        text: '第二次创建成功，lazy 把表保存下来。',
      },
      shared: {
        text: '下一个调用者得到同一张表，不再创建。如果一直没有人请求，程序就省下了这项工作。',
      },
      cycle: {
        text: '要创建 egg，就先需要 egg。这样会无限循环下去，所以 lazy 用一个错误来阻止。',
      },
    },
    remember: [
      '懒汉式单例由第一个调用者创建。',
      '创建失败时不保存任何东西，下次调用会重试。',
      '在多线程下，判空必须加锁。',
    ],
    elsewhere: ['Java：加了 `synchronized` 的 `getInstance` 方法', 'Spring：`@Lazy`'],
    topics: [
      { name: '单例', also: ['单例模式', 'getInstance'], isOnMap: true },
      { name: '懒汉式', also: ['懒汉式单例', '懒加载', '延迟初始化'], step: 'made' },
    ],
  },
  'pattern-singleton-once': {
    title: '异步单例：两个调用者，一个连接',
    summary: '两个调用者同时请求，简单的检查是不够的。',
    steps: {
      problem: {
        text: '两个调用者同时需要连接，其实共用一个就够了，也就是单例（Singleton）。代码先检查有没有连接，没有就打开一个。',
        ask: '一共会打开几个连接？',
        answer: '第一个连接还在打开的过程中，所以第二个调用者找不到连接。',
      },
      two: {
        text: '现在打开了两个连接。数据库允许的连接数有限，其他程序可能因此得不到连接。',
      },
      once: {
        text: '函数 once 在连接打开之前，就保存了它的 promise。第二个调用者找到这个 promise，就不会再打开连接。',
      },
      one: {
        text: '只打开了一个连接，两个调用者都得到了它。如果单例的创建需要时间，就要这样处理。',
      },
    },
    remember: [
      '“先检查后执行”存在竞态，单线程中有 `await` 时也一样。',
      '应当保存 promise，而不是它的结果。',
      '失败的 promise 要丢弃，下次调用才能重试。',
    ],
    elsewhere: ['JDK：共用一个 `FutureTask` 或 `CompletableFuture`'],
    topics: [{ name: '异步单例', also: ['先检查后执行', '竞态条件'] }],
  },
  'pattern-singleton-attacks': {
    title: '破坏单例：反射、序列化和克隆',
    summary: '攻击者用尽办法，想得到第二个账本。',
    steps: {
      problem: {
        text: '账本（Ledger）记录所有付款。如果有两个账本，每个都只有一部分记录，所以这个类只允许有一个对象，即单例（Singleton）。',
      },
      constructed: {
        text: '攻击者先后尝试 new、反射（Reflect.construct）和子类。三种办法都要运行构造函数，而构造函数会拒绝。',
      },
      copied: {
        text: '伪造的对象和复制的对象不需要构造函数。但它们是另外的对象，所以对“这是账本吗？”的回答是 false。',
      },
      revived: {
        text: '对象保存成文本再读回来，通常会变成第二个对象。这里的文本只有名称，而名称对应的就是唯一的账本。',
      },
      cost: {
        text: '这能防止失误，但防不住恶意代码。如果每个测试都需要自己的账本，就把账本作为参数传入。',
      },
    },
    remember: [
      '防反射：构造器拒绝第二次调用。',
      '防序列化：反序列化时返回已有的实例。',
      '克隆不经过构造器，所以单例不应支持克隆。',
    ],
    elsewhere: ['Java：`Constructor.setAccessible`、`readResolve`、`Cloneable`'],
    topics: [
      {
        name: '反射破坏单例',
        also: ['反射', '反射攻击', '破坏单例', 'setAccessible'],
        step: 'constructed',
      },
      { name: '克隆破坏单例', also: ['克隆'], step: 'copied' },
      { name: '序列化破坏单例', also: ['序列化', '反序列化', 'readResolve'], step: 'revived' },
    ],
  },
  'pattern-prototype': {
    title: '原型模式：复制，而不是重新创建',
    summary: '只配置一台服务器，其他的都是它的副本。',
    steps: {
      problem: {
        text: '程序需要很多相似的服务器，而配置一台要花很长时间。所以程序只配置一台，作为原型（Prototype）。',
      },
      registered: {
        text: '注册表保存原型的一个副本。以后修改原来的对象，不会影响这个副本。',
      },
      copied: {
        text: '客户端请求服务器，得到一个新副本。不需要重新配置，其中的时钟会复制自己。',
        ask: '下一个副本使用端口 81。那时第一个副本的端口是多少？',
        answer: '每个副本都有自己的端口。',
      },
      apart: {
        text: '第一个副本的端口仍然是 80，第二个是 81。',
      },
      cost: {
        text: '如果创建对象的代价很高，复制可以节省工作。但带有私有数据的对象必须知道怎样复制自己，就像这里的时钟。',
      },
    },
    remember: [
      '新对象是已配置好的对象的副本。',
      '耗时的初始化只执行一次。',
      '带私有状态的对象必须自己实现复制。',
    ],
    elsewhere: ['JDK：`Cloneable`、`Object.clone`、`ArrayList.clone`'],
    topics: [{ name: '原型', also: ['原型模式', '原型管理器'], isOnMap: true }],
  },
  'pattern-builder': {
    title: '建造者模式：不会漏掉字段',
    summary: '按正确的顺序，一步一步组成一个任务。',
    steps: {
      problem: {
        text: '任务必须有名称和命令，还可以设置重试次数。如果参数列表很长，就很容易把两个参数写反。',
      },
      stages: {
        text: '建造者（Builder）的第一步只问名称，第二步只问命令。所以不会漏写，也不会写反。',
      },
      again: {
        text: '两个任务从同一个建造者开始，它已经有了名称。第一个任务不会改变，因为每一步都返回新的建造者。',
      },
      missing: {
        text: '这里过早调用了 build，错误信息指出了缺少的字段。如果使用类型，这样的调用根本无法编译。',
      },
      cost: {
        text: '如果步骤之间有依赖，或者很多对象的开头相同，就适合用建造者。如果只有几个字段，普通对象就够了。',
      },
    },
    remember: [
      '用有名字的步骤代替冗长的参数列表。',
      '`build` 负责校验，不会产生不完整的对象。',
      '分阶段的建造者让漏填字段成为编译错误。',
    ],
    elsewhere: [
      'JDK：`StringBuilder`、`HttpRequest.Builder`',
      'Spring：`BeanDefinitionBuilder`',
      'MyBatis：`SqlSessionFactoryBuilder`、`CacheBuilder`',
    ],
    topics: [
      { name: '建造者', also: ['建造者模式', '生成器', '构建者', '链式调用'], isOnMap: true },
    ],
  },
}
