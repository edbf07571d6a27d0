import type { LessonWords } from '../../lesson-words.ts'

/** The Chinese words of the experiments in `experiments/instances.ts`. */
export const instances: LessonWords = {
  'pattern-singleton-double-checked': {
    title: '双重检查锁：为什么需要 volatile',
    summary: '两个模拟线程调用 getInstance，你可以亲自调度它们。',
    steps: {
      problem: {
        text: '两个模拟的 Java 线程调用 `getInstance`：先不加锁判空，加锁后再判空一次。字段 `instance` 没有加 `volatile`。',
      },
      allocated: {
        text: '`instance = new Server()` 其实是三条指令：分配内存、初始化、把引用赋给 `instance`。线程 A 已分配内存，此时 `port` 还是默认值 0。',
      },
      reordered: {
        text: '编译器或 CPU 可以对后两条指令**重排序**。线程 A 先发布了引用，构造器还没有把 `port` 设为 80。',
        ask: '现在轮到线程 B。它会读到哪个端口？',
        answer: '读到 0。第一次判空就发现了实例，所以它根本不会去加锁。',
        choices: { waits: '读不到，它在等锁' },
      },
      broken: {
        text: '线程 B 用到了尚未初始化完的对象。锁没有起作用，因为 B 没有申请锁。',
      },
      volatile: {
        text: '现在给字段加上 `volatile`。调度器尝试同样的重排序，但被拒绝：volatile 写不能排到它前面的写操作之前。',
      },
      blocked: {
        text: '所以线程 B 看到的仍是 `null`，于是在 A 持有的锁上阻塞。',
      },
      recheck: {
        text: '线程 A 执行完毕，B 获得了锁。第二次判空发现实例已经存在。如果没有这次检查，B 就会再创建一个。',
      },
      safe: {
        text: '两个线程都读到 80。现在打开两个**自己试**标签页，亲自交错执行两个线程。加上 `volatile` 后，任何顺序都不会出错。',
      },
    },
    remember: [
      '第一次判空避免加锁，第二次判空避免重复创建。',
      '`new` 分三步，发布引用可能排到初始化之前。',
      '`volatile` 禁止这种重排序。',
    ],
    elsewhere: ['Java 5 起：`private static volatile Singleton instance`', 'Kotlin：`by lazy`'],
    topics: [
      {
        name: '双重检查锁',
        also: ['双重检查锁定', '双重校验锁', '双检锁', 'DCL', '线程安全的单例'],
        isOnMap: true,
      },
      { name: '指令重排', also: ['指令重排序', '重排序', '半初始化'], step: 'reordered' },
      { name: 'volatile', also: ['happens-before', 'Java 内存模型', 'JMM'], step: 'volatile' },
    ],
  },
  'pattern-singleton-holder': {
    title: '饿汉式、静态内部类和枚举单例',
    summary: '三种不必自己加锁的单例。',
    steps: {
      problem: {
        text: '类在首次使用时才初始化。JVM 会加锁，保证每个类只初始化一次。下面三种单例都利用了这一点。',
      },
      eager: {
        text: '客户端只是查询版本号，却触发了类初始化。**饿汉式**在这时就创建了实例，尽管还用不到它。',
      },
      loaded: {
        text: '**静态内部类**把实例放在内部类中。调用 `version` 初始化了外部类 `Lazy`，但 `Holder` **尚未初始化**，所以还没有实例。',
        ask: '客户端调用两次 `getInstance`。会创建几个实例？',
        answer: '一个。第一次调用触发内部类的初始化，第二次只是读取字段。',
      },
      holder: {
        text: '直到第一次 `getInstance` 访问 `Holder.INSTANCE`，JVM 才初始化 `Holder`。所以既是懒加载，又线程安全，之后的调用也不用加锁。',
      },
      enum: {
        text: '**枚举**常量按名称注册，`valueOf` 按名称查找，所以也叫注册式单例。Java 的反序列化同样按名称查找，不会产生第二个对象。',
      },
      same: {
        text: 'Java 还禁止用反射创建枚举，也禁止克隆枚举。Spring 的单例同样是注册式的：按名称保存在容器的 Map 中。',
      },
    },
    remember: [
      '饿汉式最简单，但不用也会创建。',
      '静态内部类是懒加载的，线程安全由类初始化机制保证。',
      '枚举还能防止反射和序列化的破坏。',
    ],
    elsewhere: [
      'JDK：`Runtime.getRuntime` 是饿汉式',
      'JDK：`Comparator.naturalOrder` 返回枚举单例',
      'Spring：`DefaultSingletonBeanRegistry`',
    ],
    topics: [
      { name: '饿汉式', also: ['饿汉式单例', '饿汉模式'], step: 'eager' },
      { name: '静态内部类', also: ['静态内部类单例', 'Holder'], step: 'loaded' },
      {
        name: '枚举单例',
        also: ['枚举', '注册式', '注册式单例', '枚举式', '容器式单例'],
        step: 'enum',
      },
    ],
  },
  'pattern-prototype-clones': {
    title: '浅克隆与深克隆',
    summary: '订单的副本修改了地址，原订单会跟着变吗？',
    steps: {
      problem: {
        text: '订单引用着一个北京的地址。注意下面的调用：构造器只执行这一次。',
      },
      shallow: {
        text: '**浅克隆**逐个复制字段。`address` 是引用，所以两个订单指向的都是 Address #1。',
        ask: '把副本改寄到上海。原订单会寄往哪里？',
        answer: '也是上海，因为地址对象只有一个。',
        choices: { old: '北京', 'new': '上海' },
      },
      shared: {
        text: '虽然只修改了副本，原订单却也变成了 Shanghai。',
      },
      deep: {
        text: '**深克隆**连字段引用的对象也一起复制。它有自己的 Address #2。',
      },
      apart: {
        text: '深克隆的副本改成了 Hangzhou，原订单仍是 Shanghai。两次克隆都没有执行构造器。',
      },
    },
    remember: [
      '浅克隆与原对象共用所有被引用的对象。',
      '深克隆把被引用的对象也复制一份。',
      '克隆不调用构造器。',
    ],
    elsewhere: [
      'JDK：`Object.clone` 是浅克隆',
      'Commons Lang：`SerializationUtils.clone` 是深克隆',
    ],
    topics: [
      { name: '浅克隆', also: ['浅拷贝', '浅复制'], step: 'shallow' },
      { name: '深克隆', also: ['深拷贝', '深复制'], step: 'deep' },
      { name: '克隆不调用构造器', also: ['不调用构造方法'], step: 'apart' },
    ],
  },
}
