import type { TracedExperiment } from '@lockstep/patterns/lab'
import type { CachingExecutor } from '../../sql-session/caching-executor.ts'
import {
  type DataSource,
  memoryCache,
  Namespace,
  type SqlSession,
  SqlSessionFactory,
} from '../../sql-session/index.ts'
import { Probe } from '../probe.ts'

/** A database with one price. Other connections see a new price after its commit. */
function priceTable(probe: Probe): DataSource {
  let committed: unknown = 5
  return {
    placeholder: () => '?',
    async connect() {
      let written: unknown
      const select = probe.wrap('database', 'select', () => [{ price: written ?? committed }])
      const update = probe.wrap('database', 'update', (price: unknown) => void (written = price))
      return {
        async execute(sql, [price]) {
          if (sql.startsWith('update')) update(price)
          if (sql === 'commit') committed = written ?? committed
          return { rows: sql.startsWith('select') ? select() : [], rowCount: 1 }
        },
        release() {},
      }
    },
  }
}

/** Two sessions side by side. */
export const caches: TracedExperiment = {
  id: 'framework-two-caches',
  minutes: 6,
  group: 'framework',
  module: 'sql-session/caching-executor',
  steps: [
    { id: 'problem' },
    { id: 'order', when: 'firstLevel -> database.select' },
    { id: 'first', when: 'a -> firstLevel.query(): { price: 5 }' },
    {
      id: 'other',
      when: '== b reads, and then commits',
      ask: { choices: ['first', 'second', 'database'], right: 'database' },
    },
    { id: 'publish', when: 'b -> secondLevel.put' },
    { id: 'second', when: 'a -> secondLevel.get' },
    { id: 'clear', when: 'b -> secondLevel.clear', ask: { choices: ['5', '6'], right: '5' } },
    { id: 'fresh', when: 'program <- a: { price: 6 }' },
  ],
  participants: {
    program: 'Program',
    a: 'SqlSession',
    b: 'SqlSession',
    secondLevel: 'SharedCache',
    firstLevel: 'BaseExecutor',
    database: 'DataSource',
  },
  types: {
    SqlSession: { kind: 'class', has: ['BaseExecutor'] },
    SharedCache: { kind: 'interface' },
    BaseExecutor: { kind: 'class' },
    DataSource: { kind: 'interface' },
  },
  async run(trace) {
    const probe = new Probe(trace)
    const cache = probe.watch('secondLevel', memoryCache(), ['get', 'put', 'clear'])
    const tea = new Namespace('tea', { cache })
    const price = tea.select('price', 'select price from tea')
    const reprice = tea.update<{ price: number }>('reprice', 'update tea set price = #{price}')
    const factory = new SqlSessionFactory({ environment: 'shop', dataSource: priceTable(probe) })
    const open = (name: string): SqlSession => {
      const session = factory.openSession()
      probe.watch('firstLevel', (session['executor'] as CachingExecutor)['delegate'], ['query'])
      return probe.watch(name, session, ['selectOne', 'update', 'commit'])
    }
    const [a, b] = [open('a'), open('b')]
    trace.scene('a reads twice')
    await a.selectOne(price, undefined)
    await a.selectOne(price, undefined)
    trace.scene('b reads, and then commits')
    await b.selectOne(price, undefined)
    await b.commit()
    trace.scene('b changes the price')
    await b.update(reprice, { price: 6 })
    await a.selectOne(price, undefined)
    await b.commit()
    trace.scene('a reads before and after its own commit')
    await a.selectOne(price, undefined)
    await a.commit()
    await a.selectOne(price, undefined)
  },
  calls: `
    == a reads twice ==
    program -> a.selectOne()
      a -> secondLevel.get()
      a -> firstLevel.query()
        firstLevel -> database.select(): { price: 5 }
      a <- firstLevel: { price: 5 }
    program <- a: { price: 5 }
    program -> a.selectOne()
      a -> secondLevel.get()
      a -> firstLevel.query(): { price: 5 }
    program <- a: { price: 5 }
    == b reads, and then commits ==
    program -> b.selectOne()
      b -> secondLevel.get()
      b -> firstLevel.query()
        firstLevel -> database.select(): { price: 5 }
      b <- firstLevel: { price: 5 }
    program <- b: { price: 5 }
    program -> b.commit()
      b -> secondLevel.put({ price: 5 })
    program <- b
    == b changes the price ==
    program -> b.update({ price: 6 })
      b -> database.update(6)
    program <- b
    program -> a.selectOne()
      a -> secondLevel.get(): { price: 5 }
    program <- a: { price: 5 }
    program -> b.commit()
      b -> secondLevel.clear()
    program <- b
    == a reads before and after its own commit ==
    program -> a.selectOne()
      a -> secondLevel.get()
      a -> firstLevel.query(): { price: 5 }
    program <- a: { price: 5 }
    program -> a.commit()
    program -> a.selectOne()
      a -> secondLevel.get()
      a -> firstLevel.query()
        firstLevel -> database.select(): { price: 6 }
      a <- firstLevel: { price: 6 }
    program <- a: { price: 6 }
  `,
}
