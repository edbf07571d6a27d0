/** A tea shop in four layers: view, controller, service and repository. Each layer knows only the next one. */
import { DatabaseSync } from 'node:sqlite'
import { Aspect, autoProxyCreator, within } from '@lockstep/framework/aop'
import { beanMethod, type Configuration, component, existing, lazy } from '@lockstep/framework/ioc'
import * as mvc from '@lockstep/framework/mvc'
import { staticFiles } from '@lockstep/framework/node'
import * as sql from '@lockstep/framework/sql-session'
import { transactional, transactionAspect } from '@lockstep/framework/transactions'
import { Eta } from 'eta'
import * as v from 'valibot'

const Count = v.pipe(v.number(), v.safeInteger(), v.minValue(1))
const Line = v.strictObject({ name: v.string(), count: Count })
const Order = v.pipe(v.array(Line), v.maxLength(100))
type Line = v.InferOutput<typeof Line>

function openDatabase(): DatabaseSync {
  const database = new DatabaseSync(':memory:')
  database.exec(`create table teas (name text primary key, count integer not null);
    insert into teas values ('green', 5), ('oolong', 2)`)
  return database
}

const teas = new sql.Namespace('teas', { cache: sql.memoryCache() })
const all = teas.select<void, Line>('all', 'select name, count from teas order by name')
const take = teas.update<Line>(
  'take',
  'update teas set count = count - #{count} where name = #{name} and count >= #{count}',
)

class TeaRepository {
  readonly #session: sql.SqlSessionTemplate
  constructor(session: sql.SqlSessionTemplate) {
    this.#session = session
  }
  all(): Promise<readonly Line[]> {
    return this.#session.selectList(all, undefined)
  }
  async take(line: Line): Promise<boolean> {
    return (await this.#session.update(take, line)).rowCount === 1
  }
}

class SoldOut extends Error {}

class ShopService {
  readonly #teas: TeaRepository
  constructor(repository: TeaRepository) {
    this.#teas = repository
  }
  stock(): Promise<readonly Line[]> {
    return this.#teas.all()
  }
  /** Sells all lines, or none: the error of a later line undoes the earlier ones. */
  async sell(order: readonly Line[]): Promise<void> {
    for (const line of order) if (!(await this.#teas.take(line))) throw new SoldOut(line.name)
  }
}
transactional.on(ShopService, 'sell', {})

const controller = mvc.controller(ShopService, [
  mvc.getMapping(
    '/',
    [],
    async (shop) => new mvc.ModelAndView('stock', { teas: await shop.stock() }),
  ),
  mvc.getMapping('/teas', [], (shop) => shop.stock()),
  mvc.postMapping('/orders', [mvc.requestBody(Order)], (shop, order) => shop.sell(order)),
])

/** Each request has an object of its own. */
class Timings {
  readonly entries: string[] = []
}

const timing = (timings: Timings): Aspect => ({
  pointcut: within(ShopService),
  async around({ method }, proceed) {
    const start = performance.now()
    try {
      return await proceed()
    } finally {
      timings.entries.push(`${method};dur=${(performance.now() - start).toFixed(1)}`)
    }
  },
})

const timingHeader = (timings: Timings): mvc.HandlerInterceptor => ({
  afterCompletion({ headers }) {
    headers['server-timing'] = timings.entries.join(', ')
  },
})

export const teaShop: Configuration = {
  imports: [mvc.webMvc],
  beans: [
    beanMethod(DatabaseSync, [], openDatabase),
    beanMethod(
      sql.SqlSessionFactory,
      [DatabaseSync],
      (database) => new sql.SqlSessionFactory({ environment: 'shop', dataSource: database }),
    ),
    component(sql.SqlSessionTemplate, [sql.SqlSessionFactory]),
    component(TeaRepository, [sql.SqlSessionTemplate]),
    component(ShopService, [TeaRepository]),
    controller,
    mvc.exceptionHandler(
      SoldOut,
      ({ message }) => new mvc.ResponseEntity(409, { soldOut: message }),
    ),
    existing(mvc.ViewResolver, mvc.templateViews(new Eta({ views: import.meta.dirname }))),
    staticFiles('/static', new URL('public', import.meta.url)),

    autoProxyCreator(),
    component(Timings, [], { scope: 'request' }),
    beanMethod(mvc.HandlerInterceptor, [lazy(Timings)], timingHeader),
    beanMethod(Aspect, [lazy(Timings)], timing, { name: 'timing', order: -1 }),
    beanMethod(Aspect, [sql.SqlSessionTemplate], ({ transactions }) =>
      transactionAspect(transactions),
    ),
  ],
}
