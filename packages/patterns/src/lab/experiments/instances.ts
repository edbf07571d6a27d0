import { deepClone, shallowClone } from '../../creational/prototype.ts'
import { eager, holder, registered } from '../../creational/singleton.ts'
import type { TracedBox } from '../boxes.ts'
import type { TracedExperiment } from '../experiment.ts'
import { interleavings, threadBoxes } from '../interleavings.ts'
import { DoubleChecked, type Instruction, type Thread } from '../models/double-checked.ts'
import { refused } from './refused.ts'

/**
 * Two simulated threads in `getInstance`, with and without `volatile`.
 *
 * @example
 * ```ts
 * if (doubleChecked.graphs?.().length !== 2) throw new Error('the reader can try both')
 * ```
 */
export const doubleChecked: TracedExperiment = {
  id: 'pattern-singleton-double-checked',
  minutes: 6,
  group: 'creational',
  module: 'creational/singleton',
  steps: [
    { id: 'problem' },
    { id: 'allocated', when: 'A -> memory.allocate' },
    {
      id: 'reordered',
      when: 'A -> memory.publish',
      ask: { choices: ['0', '80', 'waits'], right: '0' },
    },
    { id: 'broken', when: 'B -> memory.readPort' },
    { id: 'volatile', when: 'A -> memory.publish() !' },
    { id: 'blocked', when: 'B -> memory.lock() !' },
    { id: 'recheck', when: 'B -> memory.recheck' },
    { id: 'safe', when: 'A -> memory.readPort' },
  ],
  participants: { A: 'Thread', memory: 'DoubleChecked', B: 'Thread' },
  types: { DoubleChecked: { kind: 'class' } },
  graphs: () => [interleavings(false), interleavings(true)],
  run(trace) {
    let machine = new DoubleChecked({ isVolatile: false })
    const run = (thread: Thread, ...instructions: readonly Instruction[]): void => {
      for (const next of instructions)
        trace.calling(thread, 'memory', () => machine.step(thread, next), next)()
    }
    trace.showing(() => threadBoxes(machine))
    trace.scene('without volatile')
    run('A', 'check', 'lock', 'recheck', 'allocate', 'publish')
    run('B', 'check', 'readPort')
    run('A', 'construct', 'unlock')
    machine = new DoubleChecked({ isVolatile: true })
    trace.scene('with volatile')
    run('A', 'check', 'lock', 'recheck', 'allocate')
    refused(() => run('A', 'publish'))
    run('B', 'check')
    refused(() => run('B', 'lock'))
    run('A', 'construct', 'publish', 'unlock')
    run('B', 'lock', 'recheck', 'unlock', 'readPort')
    run('A', 'readPort')
  },
  calls: `
    == without volatile ==
    A -> memory.check(): true
    A -> memory.lock()
    A -> memory.recheck(): true
    A -> memory.allocate()
    A -> memory.publish()
    B -> memory.check(): false
    B -> memory.readPort(): 0
    A -> memory.construct()
    A -> memory.unlock()
    == with volatile ==
    A -> memory.check(): true
    A -> memory.lock()
    A -> memory.recheck(): true
    A -> memory.allocate()
    A -> memory.publish() ! RangeError: out of order
    B -> memory.check(): true
    B -> memory.lock() ! RangeError: blocked
    A -> memory.construct()
    A -> memory.publish()
    A -> memory.unlock()
    B -> memory.lock()
    B -> memory.recheck(): false
    B -> memory.unlock()
    B -> memory.readPort(): 80
    A -> memory.readPort(): 80
  `,
}

/**
 * Three singletons that need no lock of their own.
 *
 * @example
 * ```ts
 * if (lockFree.group !== 'creational') throw new Error('singletons are creational')
 * ```
 */
export const lockFree: TracedExperiment = {
  id: 'pattern-singleton-holder',
  minutes: 3,
  group: 'creational',
  module: 'creational/singleton',
  steps: [
    { id: 'problem' },
    { id: 'eager', when: 'Eager -> new config' },
    { id: 'loaded', when: 'client -> Holder.load', ask: { choices: ['0', '1'], right: '1' } },
    { id: 'holder', when: 'client -> Holder.getInstance(): table' },
    { id: 'enum', when: "client -> Enum.valueOf('CLOCK'): clock" },
    { id: 'same' },
  ],
  participants: {
    client: 'Client',
    Eager: 'eager',
    config: 'Config',
    Holder: 'holder',
    table: 'Table',
    Enum: 'registered',
  },
  types: {
    eager: { kind: 'function', has: ['Config'] },
    holder: { kind: 'function', has: ['Table'] },
    registered: { kind: 'function' },
    Config: { kind: 'class' },
    Table: { kind: 'class' },
  },
  run(trace) {
    const newConfig = trace.creating('Eager', 'config', () => ({ port: 80 }))
    const newTable = trace.creating('Holder', 'table', () => ({ rows: 3 }))
    trace.scene('eager')
    const getConfig = trace.calling('client', 'Eager', () => eager(newConfig), 'load')()
    trace.calling('client', 'Eager', getConfig, 'getInstance')()
    trace.scene('static holder')
    const load = () => trace.called('Holder', holder({}, 'instance', newTable))
    const Holder = trace.calling('client', 'Holder', load, 'load')()
    const getTable = trace.calling('client', 'Holder', () => Holder.instance, 'getInstance')
    getTable()
    getTable()
    trace.scene('enum, or registered by name')
    const constant = (name: string) => registered(`lockstep/lab/${name}`, () => ({ ticks: 0 }))()
    trace.called('clock', constant('CLOCK'))
    trace.calling('client', 'Enum', constant, 'valueOf')('CLOCK')
  },
  calls: `
    == eager ==
    client -> Eager.load()
      Eager -> new config(): config
    client <- Eager: function
    client -> Eager.getInstance(): config
    == static holder ==
    client -> Holder.load(): Holder
    client -> Holder.getInstance()
      Holder -> new table(): table
    client <- Holder: table
    client -> Holder.getInstance(): table
    == enum, or registered by name ==
    client -> Enum.valueOf('CLOCK'): clock
  `,
}

class Order {
  readonly address: { city: string }

  constructor(city: string) {
    this.address = { city }
  }

  shipTo(city: string): void {
    this.address.city = city
  }

  city(): string {
    return this.address.city
  }
}

/** Orders that share an address have the same number and colour for it. */
function orderBoxes(orders: Readonly<Record<string, Order | undefined>>): readonly TracedBox[] {
  const addresses = [...new Set(Object.values(orders).map((order) => order?.address))]
  return Object.entries(orders).map(([title, order]) => {
    if (order === undefined) return { title, rows: [] }
    const colour = addresses.indexOf(order.address) + 1
    const rows = [
      { name: 'address', value: `Address #${colour}`, colour },
      { name: 'address.city', value: order.address.city, colour },
    ]
    return { title, rows }
  })
}

/**
 * A shallow and a deep clone of one order.
 *
 * @example
 * ```ts
 * if (clones.module !== 'creational/prototype') throw new Error('clones are prototypes')
 * ```
 */
export const clones: TracedExperiment = {
  id: 'pattern-prototype-clones',
  minutes: 3,
  group: 'creational',
  module: 'creational/prototype',
  steps: [
    { id: 'problem' },
    {
      id: 'shallow',
      when: 'client -> shallow.city',
      ask: { choices: ['old', 'new'], right: 'new' },
    },
    { id: 'shared', when: 'client -> original.city' },
    { id: 'deep', when: 'client -> deep.city' },
    { id: 'apart', when: 'client -> original.city' },
  ],
  participants: { client: 'Client', original: 'Order', shallow: 'Order', deep: 'Order' },
  types: { Order: { kind: 'class', has: ['Address'] }, Address: { kind: 'object' } },
  run(trace) {
    let original: Order | undefined
    let shallow: Order | undefined
    let deep: Order | undefined
    trace.showing(() =>
      orderBoxes({ Original: original, 'Shallow clone': shallow, 'Deep clone': deep }),
    )
    const order = trace.creating('client', 'original', () => (original = new Order('Beijing')))()
    trace.scene('shallow clone')
    const cloneShallow = () => (shallow = trace.called('shallow', shallowClone(order)))
    const first = trace.calling('client', 'original', cloneShallow, 'shallowClone')()
    trace.between('client', 'shallow', first).city()
    trace.between('client', 'shallow', first).shipTo('Shanghai')
    trace.between('client', 'original', order).city()
    trace.scene('deep clone')
    const cloneDeep = () => (deep = trace.called('deep', deepClone(order)))
    const second = trace.calling('client', 'original', cloneDeep, 'deepClone')()
    trace.between('client', 'deep', second).city()
    trace.between('client', 'deep', second).shipTo('Hangzhou')
    trace.between('client', 'original', order).city()
  },
  calls: `
    client -> new original(): original
    == shallow clone ==
    client -> original.shallowClone(): shallow
    client -> shallow.city(): 'Beijing'
    client -> shallow.shipTo('Shanghai')
    client -> original.city(): 'Shanghai'
    == deep clone ==
    client -> original.deepClone(): deep
    client -> deep.city(): 'Shanghai'
    client -> deep.shipTo('Hangzhou')
    client -> original.city(): 'Shanghai'
  `,
}
