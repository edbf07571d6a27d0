import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Scheduler } from '../../src/schedule/scheduler.ts'
import { Frontier } from '../../src/search/frontier.ts'
import { plainReadsOf } from '../../src/search/plain-reads.ts'
import { Pruning } from '../../src/search/pruning.ts'
import { footprintOf, send, statementOf } from './schema-model.ts'

// Each table has one row. Nobody writes `fixed`, and `rare` is written only by who has seen a value change under them.
const tables = ['x', 'rare', 'fixed']
const commands = {
  read: (name) => `select n from ${name}`,
  view: () => 'select n from of_x',
  write: (name) => `update ${name} set n = 1`,
  alarm: () => 'update rare set n = 1',
  lock: (name) => `select n from ${name} for update`,
  try: (name) => `select n from ${name} for update nowait`,
  commit: () => 'commit',
  get: (name) => `GET ${name}`,
  set: (name) => `SET ${name} 1`,
}
const operation = fc.oneof(
  fc.constantFrom('read fixed', 'read rare', 'get fixed', 'get lease'),
  fc.constantFrom(
    'read x',
    'view x',
    'write x',
    'write x',
    'alarm rare',
    'lock x',
    'try x',
    'get key',
    'set key',
  ),
)
/** A program that ends with a commit is one transaction. */
const program = fc
  .tuple(fc.array(operation, { minLength: 1, maxLength: 4 }), fc.boolean())
  .map(([body, isTransaction]) => (isTransaction ? [...body, 'commit'] : body))

/** Row locks, repeatable reads from the first plain read on, and keys. */
class Model {
  data = { x: 0, rare: 0, fixed: 0, key: 0, lease: 1 }
  holders = new Map()

  constructor(code) {
    this.actors = code.map((all, index) => ({
      index,
      left: [...all],
      seen: [],
      xs: new Set(),
      transaction: all.at(-1).verb === 'commit' ? { writes: {} } : undefined,
    }))
  }

  get enabled() {
    return this.actors.filter((actor) => {
      while (actor.left[0]?.verb === 'alarm' && actor.xs.size < 2) actor.left.shift()
      const [next] = actor.left
      return (
        next && !(['write', 'alarm', 'lock'].includes(next.verb) && this.isTaken(next.name, actor))
      )
    })
  }

  isTaken(name, actor) {
    return (this.holders.get(name) ?? actor) !== actor
  }

  end(actor, how) {
    actor.seen.push(`${how} ${actor.left.splice(0).length}`)
    for (const [name, holder] of this.holders) if (holder === actor) this.holders.delete(name)
  }

  step(actor, fault) {
    const { data } = this
    const { transaction, seen } = actor
    const { verb, name } = actor.left.shift()
    if (fault === 'expire') data.lease = data.key = 0
    else if (fault !== undefined) return this.end(actor, fault)
    const value = `${actor.index}:${seen.join('')}`
    if (verb === 'commit') {
      Object.assign(data, transaction.writes)
      this.end(actor, verb)
    } else if (verb === 'get') seen.push(data[name])
    else if (verb === 'set') data[name] = value
    else if (verb === 'read' || verb === 'view') {
      if (transaction) transaction.snapshot ??= { ...data }
      seen.push(transaction?.writes[name] ?? (transaction?.snapshot ?? data)[name])
      if (name === 'x') actor.xs.add(seen.at(-1))
    } else if (this.isTaken(name, actor)) this.end(actor, 'busy')
    else {
      if (transaction) this.holders.set(name, actor)
      if (verb === 'lock' || verb === 'try') seen.push(data[name])
      else (transaction?.writes ?? data)[name] = value
    }
  }
}

function play(code, plan, { bound, faults }, footprint) {
  const [model, scheduler, steps] = [new Model(code), new Scheduler(plan, bound), []]
  for (let { enabled } = model; enabled.length > 0; { enabled } = model) {
    const moves = enabled.map((by) => {
      const [{ statement }] = by.left
      const read = statement.kind === 'read' ? statement : undefined
      const possible = faults.filter((one) => one === 'disconnect' || (one === 'crash' && !read))
      return {
        by,
        statement,
        read,
        actor: by.index,
        shape: statement.shape,
        faults: possible,
        isSpinning: false,
      }
    })
    const delays = faults.filter((one) => one === 'expire' && scheduler.hasRoomForFault)
    const { move, fault } = scheduler.choose({ moves, delays })
    const transaction =
      move.statement.store === 'mysql' && move.by.transaction ? move.actor : undefined
    if (footprint) steps.push(send(footprint, move.statement, transaction))
    model.step(move.by, fault)
  }
  const outcome = JSON.stringify([
    model.data,
    model.actors.map(({ seen, left }) => [seen, left.length]),
  ])
  return { branches: scheduler.branches, steps, outcome }
}

/** The outcome of each schedule. */
async function search(programs, settings, isPruned) {
  const code = programs.map((lines) =>
    lines
      .map((line) => line.split(' '))
      .map(([verb, name]) => ({ verb, name, statement: statementOf(commands[verb](name)) })),
  )
  const footprint = footprintOf(tables, [['view', 'of_x', 'select n from x']])
  const frontier = new Frontier(() => true)
  const pruning = new Pruning(frontier, footprint, settings, ['lease'])
  const outcomes = []
  for (let plan = frontier.take(); plan !== undefined; plan = frontier.take()) {
    const { branches, steps, outcome } = play(code, plan, settings, isPruned && footprint)
    outcomes.push(outcome)
    if (isPruned) await pruning.add(branches, steps)
    else for (const branch of branches) frontier.add(branch)
  }
  expect(frontier.size).toBe(0)
  return outcomes
}

test('the pruned search has every outcome of the full one', async () => {
  const examples = [
    // The snapshot is taken by a read of what nobody writes.
    [
      [
        ['set key', 'read fixed', 'read x', 'commit'],
        ['get key', 'write x'],
      ],
      1,
      [],
    ],
    // Only a race writes `rare`.
    [[['set key', 'read rare'], ['get key', 'read x', 'read x', 'alarm rare'], ['write x']], 2, []],
    // The fault strikes as the preempted request resumes.
    [[['read fixed', 'lock x', 'read fixed', 'commit'], ['try x']], 2, ['disconnect']],
    [[['write x', 'view x'], ['write x']], 1, []],
  ]
  await fc.assert(
    fc.property(
      fc.array(program, { minLength: 2, maxLength: 3 }),
      fc.integer({ min: 1, max: 2 }),
      fc.subarray(['crash', 'disconnect', 'expire'], { maxLength: 1 }),
      async (programs, bound, faults) => {
        const outcomesOf = async (isPruned) =>
          [...new Set(await search(programs, { bound, faults }, isPruned))].sort()
        expect(await outcomesOf(true)).toEqual(await outcomesOf(false))
      },
    ),
    { examples, seed: 1, numRuns: process.env.LOCKSTEP_LONG === '1' ? 1_000 : 25 },
  )
}, 300_000)

test.each(['read fixed', 'get fixed'])('twelve times "%s" cost as much as once', async (read) => {
  const countWith = async (length) => {
    const lines = [...Array.from({ length }, () => read), 'write x', 'set key']
    return (await search([lines, lines], { bound: 2, faults: [] }, true)).length
  }
  expect([await countWith(1), await countWith(12)]).toEqual([14, 14])
})

/** Whether the last of these commands reads only what the others have not written. */
async function isIrrelevant(texts, transaction, reply) {
  const footprint = footprintOf(tables, [
    ['view', 'of_x', 'select n from x'],
    ['view', 'timed', 'select now() from fixed'],
  ])
  const steps = texts.map((text) => send(footprint, statementOf(text), transaction, reply))
  await footprint.refresh()
  const sources = plainReadsOf(steps, footprint).get(steps.at(-1).statement)
  return sources?.every(({ store, name }) => !footprint.isWritten(store, name)) ?? false
}

test.each([
  [true, 'insert into rare (x) select n from x', 'select * from of_x'],
  [true, 'SET stock:1 1', 'HGET config:1 a'],
  [false, 'update of_x set n = 1', 'select * from fixed, shop.`X`'],
  [false, 'lock tables x write', 'select * from x'],
  [false, 'execute unknown', 'select * from x'],
  [false, 'SET order:17 1', 'GET order:18'],
  [false, 'EVALSHA abc 1 other', 'GET config'],
  [false, 'FLUSHDB', 'GET config'],
  ...[
    'select * from fixed for update',
    'select f(n) from fixed',
    'select * from timed',
    'select * from fixed, a_sequence',
    "select is_free_lock('a') from fixed",
    'KEYS a*',
    'SCAN 0',
    'TTL config',
    'WATCH config',
  ].map((read) => [false, 'PING', read]),
])('it is %s that after "%s", the order of "%s" cannot matter', async (expected, ...texts) => {
  expect(await isIrrelevant(texts)).toBe(expected)
})

test.each([
  [true, ['select * from x where id = 1']],
  [false, ['select * from x where 1 = 0']],
  [false, ['select * from x where id = null']],
  [false, ['select * from x for update']],
  [false, ['select * from x', 'rollback and chain']],
])('it is %s that a transaction has its snapshot after %j', async (expected, texts) => {
  expect(await isIrrelevant([...texts, 'select * from fixed'], 0, { type: 'rows', count: 0 })).toBe(
    expected,
  )
})

test("a write counts beyond the end of a statement's text, also in a copy of the statement", async () => {
  const footprint = footprintOf(tables)
  send(footprint, { ...statementOf(`${'update x set n = 1;'.repeat(200)} delete from rare`) })
  await footprint.refresh()
  expect(tables.filter((table) => footprint.mayHaveChanged(table))).toEqual(['x', 'rare'])
})
