import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/sharing.ts`. */
export const sharing: LessonWords = {
  'pattern-bridge': {
    title: '桥接模式：一个缓存，两种存储',
    summary: '抽象与实现分离，两者可以独立变化。',
    steps: {
      problem: {
        text: '加载逻辑和存储方式是两个独立变化的维度。用继承来组合，类的数量会成倍增长；**桥接模式**把两者分开。',
      },
      map: {
        text: '这个缓存用 Map 存储。第二次读取 a 时命中，所以一共只加载了两次。',
      },
      small: {
        text: '缓存类不变，换成容量为 1 的存储。客户端仍然依次读取 a、b、a。',
        ask: '缓存会加载几次？',
        answer: '写入 b 时淘汰了 a，所以 a 要加载两次。',
      },
      full: {
        text: '存储已满，写入 b 时淘汰了 a。',
      },
      cost: {
        text: '于是 a 又加载了一次，而缓存类没有任何改动。如果只有一种存储，就不必桥接。',
      },
    },
    remember: [
      '桥接把抽象与实现分离。',
      '两个维度可以各自独立变化。',
      '继承需要 m × n 个类，桥接只需要 m + n 个。',
    ],
    elsewhere: ['JDBC：`DriverManager` 与各数据库的 `Driver`'],
    topics: [{ name: '桥接', also: ['桥接模式', 'DriverManager'], isOnMap: true }],
  },
  'pattern-composite': {
    title: '组合模式：菜单中的菜单',
    summary: '一组对象和单个对象的用法相同。',
    steps: {
      problem: {
        text: '菜单中既有命令，也有子菜单。统计命令数量时，我们不想区分两者，也不想关心层级。',
      },
      nested: {
        text: '命令 open 是叶子，菜单 recent 是容器。它们实现同一个接口，都能通过 `add` 加入，这就是**组合模式**。',
      },
      counts: {
        text: '菜单 recent 中有两个命令：a.txt 和 b.txt。现在 fold 遍历整棵树并计数。',
        ask: 'fold 会数出几个命令？',
        answer: '命令有 open、a.txt 和 b.txt。菜单 recent 不算。',
      },
      sum: {
        text: '递归从叶子开始，逐层向上汇总。根菜单只需把子节点的结果相加：1 加 2。',
      },
      cycle: {
        text: '菜单包含自己会导致无限递归，所以 `add` 拒绝成环。文件目录和 DOM 也是这样的树形结构。',
      },
    },
    remember: [
      '叶子节点和组合节点的接口相同。',
      '组合节点把操作递归地交给子节点。',
      '结构必须是一棵树，不能有环。',
    ],
    elsewhere: [
      'JDK：`java.awt.Container`',
      'Spring：`CompositeCacheManager`',
      'MyBatis：`MixedSqlNode`',
    ],
    topics: [{ name: '组合', also: ['组合模式', '部分-整体', '树形结构'], isOnMap: true }],
  },
  'pattern-flyweight': {
    title: '享元模式：三个字母，两个对象',
    summary: '相同的字母共用一个对象，节省内存。',
    steps: {
      problem: {
        text: '一本英文书有上百万个字母，但不同的字母不到一百个。如果每个字母都用一个对象，就会浪费内存。',
      },
      made: {
        text: '编辑器依次输出 a、b、a。第一次遇到 a 时，享元工厂创建**享元**对象。字形是可以共享的**内部状态**。',
      },
      place: {
        text: '位置是**外部状态**，不保存在享元中，而是在调用 `draw` 时传入。',
        ask: '下一个字母又是 a。享元工厂会创建几个新对象？',
        answer: '享元池中已经有 a 了。',
      },
      shared: {
        text: '第二个 a 复用了同一个对象，三个字母只用了两个对象。对象数量很大时，这样做才有收益。',
      },
      frozen: {
        text: '把 a 改成 z 会影响文中所有的 a，所以享元必须是不可变对象。',
      },
    },
    remember: [
      '内部状态（如字形）由所有使用者共享。',
      '外部状态（如位置）在每次调用时传入。',
      '共享的对象必须不可变。',
    ],
    elsewhere: ['JDK：`Integer.valueOf` 缓存 −128 到 127', 'JDK：`String.intern`'],
    topics: [
      { name: '享元', also: ['享元模式', 'Integer.valueOf', 'IntegerCache'], isOnMap: true },
      { name: '内部状态与外部状态', also: ['内部状态', '外部状态'], step: 'place' },
    ],
  },
  'pattern-object-pool': {
    title: '对象池模式：借用、归还、再利用',
    summary: '两个缓冲区被反复借出和归还。',
    steps: {
      problem: {
        text: '程序频繁地短暂使用大缓冲区，而创建开销很大。**对象池**负责借出缓冲区，用完再回收。',
      },
      full: {
        text: '这个对象池最多创建两个缓冲区，现在都已借出。所以第三次请求被拒绝。',
      },
      cleared: {
        text: '缓冲区归还时会被清空，避免下一个使用者读到残留数据。',
      },
      again: {
        text: '下一次请求得到的就是这个缓冲区，没有创建新的。',
      },
      cost: {
        text: '对象池只回收自己借出的对象。它适用于线程、连接等昂贵资源；小对象直接创建更划算。',
      },
    },
    remember: [
      '池中的对象同一时刻只借给一个使用者。',
      '对象再次借出之前要先重置。',
      '只有创建代价高的对象才值得池化。',
    ],
    elsewhere: ['Commons Pool：`GenericObjectPool`', 'MyBatis：`PooledDataSource`'],
    topics: [{ name: '对象池', also: ['对象池模式', '连接池', '池化'] }],
  },
}
