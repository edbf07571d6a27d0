import type { LessonWords } from '../../lesson-words.ts'

/** The words of the experiments in `experiments/sharing.ts`. */
export const sharing: LessonWords = {
  'pattern-bridge': {
    title: 'Bridge: one cache, two storages',
    summary: 'The storage changes, and the cache does not notice.',
    steps: {
      problem: {
        text: 'A cache loads missing values, and a storage keeps them. If one class did both, each new storage would need a new cache class.',
      },
      map: {
        text: 'This cache uses a map as its storage. The client asks for a again, and a is still there, so only two values were loaded.',
      },
      small: {
        text: 'Now the same cache class gets a storage with room for one value. The client asks for a, b and a again.',
        ask: 'How many times will the cache load a value?',
        answer: 'When b comes in, a must go. So a is loaded twice.',
      },
      full: {
        text: 'The storage has no room for two values. It keeps b and drops a.',
      },
      cost: {
        text: 'So a is loaded again, and the code of the cache did not change. With only one kind of storage, one class for both is simpler.',
      },
    },
    remember: [
      'A bridge separates an abstraction from its implementation.',
      'Both sides vary independently.',
      'It needs m + n classes, where inheritance needs m × n.',
    ],
    elsewhere: ["JDBC: `DriverManager` and each database's `Driver`"],
    topics: [{ name: 'Bridge', also: ['bridge pattern', 'DriverManager'], isOnMap: true }],
  },
  'pattern-composite': {
    title: 'Composite: a menu within a menu',
    summary: 'A group is used in the same way as a single part.',
    steps: {
      problem: {
        text: 'A menu contains commands and other menus. A program that counts all commands should not care how deep they are.',
      },
      nested: {
        text: 'The menu file gets the command open, and then a whole menu, recent. The method add takes both, because both have the same interface.',
      },
      counts: {
        text: 'The menu recent got two commands, a.txt and b.txt. Now fold goes through the whole tree and counts.',
        ask: 'How many commands will fold count?',
        answer: 'The commands are open, a.txt and b.txt. The menu recent does not count.',
      },
      sum: {
        text: 'The function fold starts with the single commands and ends with the outer menu. The outer menu only adds what its parts have: 1 and 2.',
      },
      cycle: {
        text: 'A menu within itself would never end, so add refuses it. Folders and the elements of a web page are such trees too.',
      },
    },
    remember: [
      'Leaves and groups have the same interface.',
      'A group passes an operation on to its children.',
      'The structure must stay a tree, without cycles.',
    ],
    elsewhere: [
      'JDK: `java.awt.Container`',
      'Spring: `CompositeCacheManager`',
      'MyBatis: `MixedSqlNode`',
    ],
    topics: [{ name: 'Composite', also: ['composite pattern', 'part-whole'], isOnMap: true }],
  },
  'pattern-flyweight': {
    title: 'Flyweight: three letters, two objects',
    summary: 'Equal letters share one object and save memory.',
    steps: {
      problem: {
        text: 'A book has a million letters, but fewer than a hundred different ones. An object for each letter would waste memory.',
      },
      made: {
        text: 'The editor writes a, b, a. For the first a, the pool makes an object with the shape of the letter.',
      },
      place: {
        text: 'The object does not contain its place in the text. The editor names the place in each call of draw.',
        ask: 'The next letter is a again. How many new objects will the pool make?',
        answer: 'The pool has an object for a already.',
      },
      shared: {
        text: 'The same object draws a at another place, so three letters need two objects. This is worth the work only for thousands of letters.',
      },
      frozen: {
        text: 'The editor tries to turn a into z. This would change every a in the text, so shared objects are frozen.',
      },
    },
    remember: [
      'Intrinsic state, such as the shape, is shared.',
      'Extrinsic state, such as the place, comes with each call.',
      'A shared object must be immutable.',
    ],
    elsewhere: ['JDK: `Integer.valueOf` caches −128 to 127', 'JDK: `String.intern`'],
    topics: [
      {
        name: 'Flyweight',
        also: ['flyweight pattern', 'Integer.valueOf', 'IntegerCache'],
        isOnMap: true,
      },
      {
        name: 'Intrinsic and extrinsic state',
        also: ['intrinsic state', 'extrinsic state'],
        step: 'place',
      },
    ],
  },
  'pattern-object-pool': {
    title: 'Object pool: borrow, give back, use again',
    summary: 'Two buffers serve many users, one after the other.',
    steps: {
      problem: {
        text: 'A program often needs a large buffer for a short time, and making one is expensive. So a pool lends buffers and takes them back.',
      },
      full: {
        text: 'This pool may make two buffers, and both are lent. So the third request is refused.',
      },
      cleared: {
        text: 'The user gives a buffer back. The pool clears it, so that the next user does not see old data.',
      },
      again: {
        text: 'The next request gets this buffer, and nothing new is made.',
      },
      cost: {
        text: 'The pool takes back only what it has lent. Use a pool for threads or connections: small objects are cheaper to make anew.',
      },
    },
    remember: [
      'A pool lends each object to one user at a time.',
      'It resets an object before the next user gets it.',
      'Pool only what is expensive to create.',
    ],
    elsewhere: ['Commons Pool: `GenericObjectPool`', 'MyBatis: `PooledDataSource`'],
    topics: [{ name: 'Object pool', also: ['connection pool', 'pooling'] }],
  },
}
