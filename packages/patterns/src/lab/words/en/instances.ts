import type { LessonWords } from '../../lesson-words.ts'

/** The words of the experiments in `experiments/instances.ts`. */
export const instances: LessonWords = {
  'pattern-singleton-double-checked': {
    title: 'Double-checked locking: why it needs volatile',
    summary: 'Two simulated threads call getInstance, and you can be their scheduler.',
    steps: {
      problem: {
        text: 'Two simulated Java threads call `getInstance`. Each checks `instance` without a lock, and checks again inside the lock. The field is not `volatile`.',
      },
      allocated: {
        text: '`instance = new Server()` is three instructions: allocate, construct and publish. Thread A has allocated the object, whose `port` is still 0.',
      },
      reordered: {
        text: 'The compiler or the CPU may **reorder** the last two. Thread A publishes the reference before the constructor sets `port` to 80.',
        ask: 'Now thread B runs. Which port will it read?',
        answer: 'It reads 0. Its first check finds an instance, so it never takes the lock.',
        choices: { waits: 'None, it waits for the lock' },
      },
      broken: {
        text: 'Thread B has used a half-constructed object. The lock did not help, because B never asked for it.',
      },
      volatile: {
        text: 'Now the field is `volatile`. The scheduler tries the same reordering, and is refused: a volatile write stays behind all earlier writes.',
      },
      blocked: {
        text: 'So thread B still sees `null`, and blocks on the lock that A holds.',
      },
      recheck: {
        text: 'Thread A has finished, and B has the lock. The second check finds the instance. Without this check, B would create another one.',
      },
      safe: {
        text: 'Both threads read 80. Now open the two **Try it** tabs, and interleave the threads yourself. With `volatile`, no order goes wrong.',
      },
    },
    remember: [
      'The first check avoids the lock, and the second one avoids a second instance.',
      '`new` is three steps, and publishing may overtake construction.',
      '`volatile` forbids this reordering.',
    ],
    elsewhere: [
      'Java 5 and later: `private static volatile Singleton instance`',
      'Kotlin: `by lazy`',
    ],
    topics: [
      {
        name: 'Double-checked locking',
        also: ['DCL', 'double check', 'thread-safe singleton'],
        isOnMap: true,
      },
      {
        name: 'Instruction reordering',
        also: ['reordering', 'half-constructed object'],
        step: 'reordered',
      },
      { name: 'volatile', also: ['happens-before', 'Java memory model', 'JMM'], step: 'volatile' },
    ],
  },
  'pattern-singleton-holder': {
    title: 'Eager, static holder and enum singletons',
    summary: 'Three singletons that need no lock of their own.',
    steps: {
      problem: {
        text: 'The JVM initializes each class once, under a lock of its own. Three singletons build on this. A class is initialized at its first use, and not before.',
      },
      eager: {
        text: 'The client only asks for the version. That initializes the class, so the **eager** singleton creates its instance, which nobody needs yet.',
      },
      loaded: {
        text: 'A **static holder** keeps the instance in a nested class. `version` has initialized `Lazy`, but `Holder` is **not initialized**, so no instance exists.',
        ask: 'The client calls `getInstance` twice. How many instances are created?',
        answer:
          'One. The first call initializes the holder, and the second one only reads its field.',
      },
      holder: {
        text: 'The first `getInstance` reads `Holder.INSTANCE`, and only now does the JVM initialize `Holder`. So it is lazy and thread-safe, and later calls need no lock.',
      },
      enum: {
        text: "An **enum** constant is registered under its name, and `valueOf` looks it up. Java's deserialization does the same, so it creates no second object.",
      },
      same: {
        text: "Java also refuses to construct an enum by reflection, or to clone it. Spring's singletons are registered by name too, in a map of the container.",
      },
    },
    remember: [
      'An eager singleton is simple, but is created even if unused.',
      'A static holder is lazy, and class initialization makes it thread-safe.',
      'An enum also resists reflection and serialization.',
    ],
    elsewhere: [
      'JDK: `Runtime.getRuntime` is eager',
      'JDK: `Comparator.naturalOrder` returns an enum singleton',
      'Spring: `DefaultSingletonBeanRegistry`',
    ],
    topics: [
      { name: 'Eager singleton', also: ['eager initialization'], step: 'eager' },
      {
        name: 'Static holder',
        also: ['holder singleton', 'initialization-on-demand holder', 'static inner class'],
        step: 'loaded',
      },
      {
        name: 'Enum singleton',
        also: ['enum', 'registered singleton', 'container singleton'],
        step: 'enum',
      },
    ],
  },
  'pattern-prototype-clones': {
    title: 'Shallow clone and deep clone',
    summary: 'A copy of an order changes its address. Does the original move too?',
    steps: {
      problem: {
        text: 'An order refers to an address in Beijing. Watch the calls: this is the only time that its constructor runs.',
      },
      shallow: {
        text: 'A **shallow clone** copies the fields. The field `address` is a reference, so both orders have Address #1.',
        ask: 'The clone is shipped to Shanghai. Where does the original go?',
        answer: 'To Shanghai too, because there is only one address.',
        choices: { old: 'Beijing', 'new': 'Shanghai' },
      },
      shared: {
        text: 'The original now says Shanghai, although only the clone was changed.',
      },
      deep: {
        text: 'A **deep clone** also copies what the fields refer to. It has its own Address #2.',
      },
      apart: {
        text: 'The deep clone goes to Hangzhou, and the original stays in Shanghai. Neither clone ran a constructor.',
      },
    },
    remember: [
      'A shallow clone shares every object that the original refers to.',
      'A deep clone copies these objects too.',
      'Cloning runs no constructor.',
    ],
    elsewhere: [
      'JDK: `Object.clone` is shallow',
      'Commons Lang: `SerializationUtils.clone` is deep',
    ],
    topics: [
      { name: 'Shallow clone', also: ['shallow copy'], step: 'shallow' },
      { name: 'Deep clone', also: ['deep copy'], step: 'deep' },
      { name: 'No constructor runs', also: ['clone without a constructor'], step: 'apart' },
    ],
  },
}
