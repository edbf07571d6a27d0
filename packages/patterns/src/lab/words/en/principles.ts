import type { LessonWords } from '../../lesson-words.ts'

/** The words of the experiments in `experiments/principles.ts`. */
export const principles: LessonWords = {
  'pattern-single-responsibility': {
    title: 'Single responsibility: a basket that prints',
    summary: 'A new printer should not change how prices are added.',
    steps: {
      problem: {
        text: 'This basket adds prices, and it also prints. So it has two reasons to change: the prices and the paper.',
      },
      before: {
        text: 'To print, the basket calls the printer. If you change the printing, you can break the prices by mistake.',
      },
      after: {
        text: 'Now a receipt prints, and the basket only adds. The basket does not know the printer any more.',
      },
      use: {
        text: 'Each class has one reason to change, and can be tested alone. Do not split things that always change together.',
      },
    },
    remember: [
      'A class has one reason to change.',
      'Separate what changes for different reasons.',
      'Keep together what always changes together.',
    ],
    elsewhere: [
      'Spring: `BeanDefinitionReader` reads definitions, and `BeanFactory` creates beans',
    ],
    topics: [
      {
        name: 'Single responsibility',
        also: ['single responsibility principle', 'SRP', 'SOLID'],
        isOnMap: true,
      },
    ],
  },
  'pattern-open-closed': {
    title: 'Open–closed: a new format without an edit',
    summary: 'A program learns a new format, and its old code stays the same.',
    steps: {
      problem: {
        text: 'An exporter can write text. Now a client also wants the format lines.',
      },
      before: {
        text: 'The exporter has a fixed list of formats and refuses. To add one, you must edit code that already works.',
      },
      after: {
        text: 'Now formats come from a registry. The exporter asks it for lines, and the code of the exporter does not change.',
      },
      cost: {
        text: 'Old code that you do not edit keeps working. But a registry with a single format only makes code harder to read.',
      },
    },
    remember: [
      'Be open for extension, and closed for modification.',
      'New behaviour is new code behind an abstraction.',
      'Add an extension point only where you expect change.',
    ],
    elsewhere: ['JDK: `ServiceLoader`', 'Spring: `BeanPostProcessor`'],
    topics: [
      { name: 'Open–closed', also: ['open-closed principle', 'open closed', 'OCP'], isOnMap: true },
    ],
  },
  'pattern-liskov-substitution': {
    title: 'Liskov substitution: a square is not a rectangle',
    summary: 'A square is a rectangle in geometry, but not in this program.',
    steps: {
      problem: {
        text: 'Code that works with a rectangle should work with every subclass too. A contract tests this: it makes the same calls on both.',
      },
      base: {
        text: 'The rectangle gets the width 2 and then the height 3. Its area is 6, as the caller expects.',
        ask: 'A square always changes both sides together. What is its area after the same calls?',
        answer: 'The last call sets both sides to 3. So the area is 9, and not 6.',
      },
      square: {
        text: 'The square gives another area than its base class. A caller that counts on 6 now has a wrong result.',
      },
      logged: {
        text: 'This subclass only notes each area. It gives the same answers, so it can stand in for the rectangle.',
      },
      use: {
        text: 'Let a class inherit only if it keeps every promise of its base class. Otherwise, write two separate classes.',
      },
    },
    remember: [
      'A subclass must work wherever its base class does.',
      'It may not demand more, or guarantee less.',
      'Run the tests of the base class on each subclass.',
    ],
    elsewhere: ['JDK, a counterexample: `Timestamp.equals` is not symmetric with `Date.equals`'],
    topics: [
      {
        name: 'Liskov substitution',
        also: ['Liskov substitution principle', 'LSP'],
        isOnMap: true,
      },
    ],
  },
  'pattern-interface-segregation': {
    title: 'Interface segregation: a guest and a big machine',
    summary: 'A guest only wants to print, and then all settings are lost.',
    steps: {
      problem: {
        text: 'A machine can print, scan and reset itself. A guest only wants to print, but it gets the whole machine.',
      },
      before: {
        text: 'The guest calls reset by mistake, and all settings are lost.',
      },
      after: {
        text: 'Now the guest gets a view of the machine with one method, print. The view has no reset, so the mistake cannot happen again.',
      },
      cost: {
        text: 'A client that sees less can break less. If all clients use all methods, one interface is enough.',
      },
    },
    remember: [
      'A client should not depend on methods that it does not use.',
      'Several small interfaces are better than one large one.',
      'One class may implement all of them.',
    ],
    elsewhere: [
      'JDK: `Readable`, `Appendable`, `Closeable`',
      'Spring: `BeanNameAware`, `BeanFactoryAware`',
    ],
    topics: [
      {
        name: 'Interface segregation',
        also: ['interface segregation principle', 'ISP'],
        isOnMap: true,
      },
    ],
  },
  'pattern-dependency-inversion': {
    title: 'Dependency inversion: the report names its own needs',
    summary: 'A report should work with any database, and in tests without one.',
    steps: {
      problem: {
        text: 'A report adds up all orders. The orders are in a database, but the report should also run without it.',
      },
      before: {
        text: 'The report sends SQL to the database. So it needs this database even in a test, and a new table changes the report.',
      },
      port: {
        text: 'Now the report says what it needs: amounts. This interface belongs to the report and is called a port.',
      },
      adapter: {
        text: 'An adapter answers the call, and only the adapter knows SQL. A test can use an adapter with fixed numbers.',
      },
      cost: {
        text: 'The report no longer depends on the database: both depend on the port. A small program does not need this.',
      },
    },
    remember: [
      'High-level and low-level modules both depend on an abstraction.',
      'The interface belongs to its user.',
      'Dependency injection is one way to supply the implementation.',
    ],
    elsewhere: ['JDBC: `DataSource`', 'Spring: `PlatformTransactionManager`'],
    topics: [
      {
        name: 'Dependency inversion',
        also: ['dependency inversion principle', 'DIP'],
        isOnMap: true,
      },
    ],
  },
  'pattern-law-of-demeter': {
    title: 'Law of Demeter: the city of an order',
    summary: 'A shop wants to know one city and asks three objects.',
    steps: {
      problem: {
        text: 'A shop needs the city of an order. The order knows its customer, and the customer knows the address.',
      },
      before: {
        text: 'The shop asks all three, one after the other. If one of them changes, the shop must change too.',
      },
      after: {
        text: 'Now the shop asks only the order. The order asks its customer, and the customer asks the address.',
      },
      cost: {
        text: 'Each object talks only to its neighbour, so a change does not spread. The price is one more method in each object.',
      },
    },
    remember: [
      'Talk only to your direct friends.',
      'A chain of getters ties the caller to every class on the way.',
      'The price is more forwarding methods.',
    ],
    elsewhere: ['PMD: the rule `LawOfDemeter`'],
    topics: [
      { name: 'Law of Demeter', also: ['principle of least knowledge', 'LoD'], isOnMap: true },
    ],
  },
  'pattern-composite-reuse': {
    title: 'Composite reuse: why a counter counts twice',
    summary: 'Two items go into a list, and its counter says four.',
    steps: {
      problem: {
        text: 'A program needs a list that counts its items. So a subclass of the list counts in both methods, add and addAll.',
      },
      inside: {
        text: 'addAll has already counted both items. Then the list itself calls add for each item, and add counts again.',
      },
      wrong: {
        text: 'The counter says 4 for two items. The subclass did not know how the list works inside.',
      },
      after: {
        text: 'Now the counter holds a list and does not inherit from it. It sees only the calls of the client and counts 2.',
      },
      use: {
        text: 'If you only want to use an object, hold it. Inherit only if the new class keeps every promise of the old one.',
      },
    },
    remember: [
      'Prefer composition to inheritance.',
      'A subclass depends on how its base class works inside.',
      'A wrapper depends only on the interface.',
    ],
    elsewhere: ['JDK: `HashSet` holds a `HashMap`; `Stack extends Vector` is the counterexample'],
    topics: [
      {
        name: 'Composite reuse',
        also: ['composite reuse principle', 'composition over inheritance', 'CARP'],
        isOnMap: true,
      },
    ],
  },
}
