import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/sharing.ts`. */
export const sharing: LessonWords = {
  'pattern-bridge': {
    title: '桥接模式：一个缓存，两种存储',
    summary: '换了存储，缓存却没有察觉。',
    steps: {
      problem: {
        text: '缓存负责加载缺少的值，存储负责保存它们。如果由一个类完成两件事，每增加一种存储，就要多写一个缓存类；桥接（Bridge）把它们分开。',
      },
      map: {
        text: '这个缓存用 Map 作为存储。客户端再次请求 a，a 还在，所以只加载了两个值。',
      },
      small: {
        text: '现在，同一个缓存类换了一种存储，只能存一个值。客户端再次依次请求 a、b、a。',
        ask: '缓存会加载几次？',
        answer: '存入 b 时，a 必须让出位置。所以 a 要加载两次。',
      },
      full: {
        text: '存储放不下两个值。它保留 b，丢弃 a。',
      },
      cost: {
        text: '所以 a 又加载了一次，而缓存的代码没有修改。如果只有一种存储，用一个类更简单。',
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
        text: '菜单中有命令，也有其他菜单。程序要统计所有命令，而不必关心它们在第几层。',
      },
      nested: {
        text: '菜单 file 先加入命令 open，再加入整个菜单 recent。两者的接口相同，所以都可以用 add 加入。这就是组合（Composite）。',
      },
      counts: {
        text: '菜单 recent 中有两个命令：a.txt 和 b.txt。现在 fold 遍历整棵树并计数。',
        ask: 'fold 会数出几个命令？',
        answer: '命令有 open、a.txt 和 b.txt。菜单 recent 不算。',
      },
      sum: {
        text: 'fold 从单个命令开始，到最外层的菜单结束。最外层的菜单只需要把各部分的结果相加：1 加 2。',
      },
      cycle: {
        text: '如果菜单包含自己，就永远没有尽头，所以 add 会拒绝。文件夹和网页元素也是这样的树。',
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
        text: '编辑器要写 a、b、a。遇到第一个 a 时，对象池创建一个对象，保存这个字母的形状。这就是享元（Flyweight）。',
      },
      place: {
        text: '对象中没有字母在文本中的位置。编辑器每次调用 draw 时给出位置。',
        ask: '下一个字母又是 a。对象池会创建几个新对象？',
        answer: '对象池中已经有 a 的对象。',
      },
      shared: {
        text: '同一个对象在另一个位置画出了 a，所以三个字母只需要两个对象。有成千上万个字母时，这样做才值得。',
      },
      frozen: {
        text: '编辑器想把 a 改成 z。这会改变文本中所有的 a，所以共享的对象是冻结的，不能修改。',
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
    summary: '两个缓冲区先后为很多使用者服务。',
    steps: {
      problem: {
        text: '程序经常需要短时间使用很大的缓冲区，而创建它的代价很高。所以由对象池（Object Pool）借出缓冲区，用完再收回。',
      },
      full: {
        text: '这个对象池最多创建两个缓冲区，现在都已借出。所以第三次请求被拒绝。',
      },
      cleared: {
        text: '使用者归还一个缓冲区。对象池把它清空，这样下一个使用者不会看到旧数据。',
      },
      again: {
        text: '下一次请求得到的就是这个缓冲区，没有创建新的。',
      },
      cost: {
        text: '对象池只收回自己借出的对象。它适合线程和连接这样的资源；小对象重新创建更便宜。',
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
