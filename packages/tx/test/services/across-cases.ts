/** The failures of a transaction across services: root → b → c, with two replicas of each service. */
import { sqlDriver, type SqlClient } from '@lockstep/drivers'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Coordinator, type GlobalTransaction, type Resource } from '../../src/index.ts'
import { type RemoteService, Service } from '../../src/services/index.ts'
import {
  handlerOf,
  isCall,
  isOrder,
  type Meddler,
  Network,
  posting,
  secret,
} from '../across/network.ts'
import { MemoryLog } from '../memory-resource.ts'

interface Session {
  query(sql: string): Promise<unknown>
}

/** Three databases, each with a table `account (id, balance)` of the rows 1 to 20. */
export interface Stage {
  readonly pools: Readonly<Record<'root' | 'b' | 'c', SqlClient>>
  /** Each replica makes its own resource. */
  resourceOf(pool: never): Resource<Session>
}

/** Adds 1 to a row of b, and of c. */
interface Move {
  readonly row: number
  /** After its work. */
  readonly fails?: boolean
  readonly sparesC?: boolean
}

type Root = GlobalTransaction<{ db: Resource<Session>; b: RemoteService }>
const add = (row: number): string => `update account set balance = balance + 1 where id = ${row}`
const call = async (root: Root, move: Move) => (await root.on('b')).fetch('/move', posting(move))
const lost = (): Promise<never> => Promise.reject(new Error('the connection broke'))

async function chainOn(stage: Stage) {
  const { pools } = stage
  const resourceOf = (name: keyof Stage['pools']) => stage.resourceOf(pools[name] as never)
  const network = new Network()
  const secrets = { root: secret }
  for (const pool of Object.values(pools))
    await sqlDriver(pool).query('update account set balance = 0')
  for (let replica = 0; replica < 2; replica++) {
    const c = new Service({ name: 'c', secrets, resources: { db: resourceOf('c') } })
    const b = new Service({
      name: 'b',
      secrets,
      resources: { db: resourceOf('b'), c: network.remote('c') },
    })
    network.add(
      'c',
      handlerOf(c, async (one, { row }: Move) => void (await (await one.on('db')).query(add(row)))),
    )
    const move = handlerOf(b, async (one, { row, fails, sparesC }: Move) => {
      await (await one.on('db')).query(add(row))
      const further =
        sparesC === true ? undefined : await (await one.on('c')).fetch('/move', posting({ row }))
      if (fails === true || further?.ok === false) throw new Error('the work has failed')
    })
    network.add('b', move)
  }
  const log = new MemoryLog()
  // The lives of earlier tests must not come again: AT remembers what it has undone.
  log.lives.push(...Array.from({ length: (lives += 5) }, (_, at) => `life${at + 1}`))
  const open = async () => {
    const resources = { db: resourceOf('root'), b: network.remote('b') }
    const one = await Coordinator.open({ name: 'root', resources, log, recoverEveryMs: 1e6 })
    onTestFinished(() => one.close())
    await one.recover()
    return one
  }
  const root = await open()
  const inDoubt = async (): Promise<number> =>
    (await network.remote('b').inDoubt('root')).parts.length +
    (await resourceOf('root').prepared('lockstep/')).length
  /** Mends the network, recovers until nothing is in doubt, and returns the sums of root, b and c. */
  const settled = async (coordinator = root): Promise<readonly number[]> => {
    network.meddler = undefined
    await vi.waitFor(
      async () => {
        await coordinator.recover()
        expect([await inDoubt(), coordinator.status.unfinished]).toEqual([0, []])
      },
      { timeout: 30_000 },
    )
    const sums = Object.values(pools).map((pool) =>
      sqlDriver(pool).query('select sum(balance) as sum from account'),
    )
    return (await Promise.all(sums)).map(({ rows }) => Number(rows[0]?.['sum']))
  }
  const meddle = (isMeant: (request: Request) => boolean, meddler: Meddler): void => {
    network.meddler = (request, pass) => (isMeant(request) ? meddler(request, pass) : pass(request))
  }
  const both = async (one: Root): Promise<void> => {
    await (await one.on('db')).query(add(1))
    await call(one, { row: 1 })
  }
  return { root, open, log, network, settled, inDoubt, meddle, both, resourceOf }
}

let lives = 0
const rolledBack = { code: 'rolled-back' }

/** The cases in which a decision reaches another replica than the one that has prepared. */
export function replicasHold(stage: () => Stage): void {
  test('scenario 31: the caller throws after the votes, and all is rolled back', async () => {
    const { root, settled, both, inDoubt } = await chainOn(stage())
    await expect(root.run((one) => both(one).then(lost))).rejects.toThrow('broke')
    expect(await inDoubt()).toBe(0)
    expect(await settled()).toEqual([0, 0, 0])
  })

  test('scenario 32: a service is called twice, in two replicas, and both calls commit', async () => {
    const { root, settled } = await chainOn(stage())
    await root.run(async (one) => [await call(one, { row: 1 }), await call(one, { row: 2 })])
    expect(await settled()).toEqual([0, 2, 2])
  })

  test('scenario 44: a replica dies after its vote, and another one ends its part', async () => {
    const { root, settled, both, network, resourceOf, meddle } = await chainOn(stage())
    const resources = { db: resourceOf('b'), c: network.remote('c') }
    const heir = handlerOf(new Service({ name: 'b', secrets: { root: secret }, resources }), lost)
    meddle((request) => isOrder(request, 'b'), heir)
    await root.run(both)
    await vi.waitFor(
      async () => {
        await root.recover()
        expect(root.status.unfinished).toEqual([])
      },
      { timeout: 30_000 },
    )
    expect(await settled()).toEqual([1, 1, 1])
  })
}

/** All other cases. */
export function failuresHold(stage: () => Stage): void {
  test('scenario 33: two calls change the same row, and all is rolled back', async () => {
    const { root, settled } = await chainOn(stage())
    const twice = async (one: Root): Promise<void> => {
      await call(one, { row: 1 })
      if (!(await call(one, { row: 1 })).ok) throw new Error('the row is locked')
    }
    await expect(root.run(twice, { timeoutMs: 400 })).rejects.toThrow(/locked|longer than/)
    expect(await settled()).toEqual([0, 0, 0])
  })

  test('scenario 34: a second call fails and is ignored, and only the first one commits', async () => {
    const { root, settled } = await chainOn(stage())
    await root.run(async (one) => [
      await call(one, { row: 1 }),
      await call(one, { row: 2, fails: true }),
    ])
    expect(await settled()).toEqual([0, 1, 1])
  })

  test('scenario 35: a proxy repeats a request, which has one effect', async () => {
    const { root, settled, meddle, inDoubt } = await chainOn(stage())
    meddle(
      (request) => isCall(request, 'b'),
      async (request, pass) => {
        // The same token. Another row, as of an insert with a new key.
        await pass(new Request(request.url, { ...posting({ row: 2 }), headers: request.headers }))
        return pass(request)
      },
    )
    await root.run((one) => call(one, { row: 1 }))
    expect(await inDoubt()).toBe(2)
    expect(await settled()).toEqual([0, 1, 1])
  })

  test('scenario 36: an answer is lost, and all is rolled back although the error is caught', async () => {
    const { root, settled, meddle, both, inDoubt } = await chainOn(stage())
    meddle(
      (request) => isCall(request, 'b'),
      (request, pass) => pass(request).then(lost),
    )
    await expect(root.run((one) => both(one).catch(() => undefined))).rejects.toMatchObject(
      rolledBack,
    )
    expect(await inDoubt()).toBe(2)
    expect(await settled()).toEqual([0, 0, 0])
  })

  test('scenario 37: a request comes after the rollback, and the scan undoes it', async () => {
    const { root, settled, meddle, both, network, inDoubt } = await chainOn(stage())
    const late: Request[] = []
    meddle(
      (request) => isCall(request, 'b'),
      (request) => (late.push(request), lost()),
    )
    await expect(root.run(both)).rejects.toMatchObject(rolledBack)
    await root.recover()
    for (const request of late) await network.pass(request)
    expect(await inDoubt()).toBe(2)
    expect(await settled()).toEqual([0, 0, 0])
  })

  test('scenario 38: a success comes without a vote, and the error says what may have happened', async () => {
    const { root, settled, meddle, both } = await chainOn(stage())
    meddle(
      (request) => isCall(request, 'b'),
      async () => new Response('fine'),
    )
    await expect(root.run(both)).rejects.toThrow('committed alone')
    expect(await settled()).toEqual([0, 0, 0])
  })

  test('scenario 39: the root dies before the decision, and its next life rolls back, also in c', async () => {
    const { root, open, log, settled, both, inDoubt } = await chainOn(stage())
    log.onSave = () => {
      throw new Error('killed')
    }
    await expect(root.run(both)).rejects.toMatchObject({ code: 'outcome-unknown' })
    expect(await inDoubt()).toBe(3)
    expect(await settled(await open())).toEqual([0, 0, 0])
  })

  test('scenario 40: the root dies after the decision, and its next life commits', async () => {
    const { root, open, settled, both, meddle, network } = await chainOn(stage())
    meddle((request) => isOrder(request, 'b'), lost)
    expect((await root.run(both)).isComplete).toBe(false)
    await root.close()
    network.meddler = undefined
    expect(await settled(await open())).toEqual([1, 1, 1])
  })

  test('scenario 41: a service is the only writer and commits one half, and the next life commits the other', async () => {
    const { root, open, settled, meddle, network, inDoubt } = await chainOn(stage())
    meddle((request) => isOrder(request, 'c'), lost)
    await root.run((one) => call(one, { row: 1 }))
    await root.close()
    network.meddler = undefined
    expect(await inDoubt()).toBe(1)
    expect(await settled(await open())).toEqual([0, 1, 1])
  })

  test('scenario 42: a further service is away in phase two, and holds up nobody else', async () => {
    const { root, settled, both, meddle, network } = await chainOn(stage())
    meddle((request) => isOrder(request, 'c'), lost)
    expect((await root.run(both)).isComplete).toBe(false)
    const { meddler } = network
    meddle((request) => isOrder(request, 'b'), lost)
    await root.run((one) => call(one, { row: 2, sparesC: true }))
    network.meddler = meddler
    await root.recover()
    expect(root.status.unfinished).toHaveLength(1)
    expect((await network.remote('b').inDoubt('root')).silent).toEqual([
      expect.stringContaining('b.c'),
    ])
    expect(await settled()).toEqual([1, 2, 1])
  })

  test('scenario 43: a replica dies before its vote, and the balancer answers for it', async () => {
    const { root, settled, both, meddle } = await chainOn(stage())
    const badGateway = (): Response => new Response('no upstream', { status: 502 })
    meddle(
      (request) => isCall(request, 'b'),
      (request, pass) => pass(request).then(badGateway),
    )
    await expect(root.run(both)).rejects.toThrow('status 502')
    expect(await settled()).toEqual([0, 0, 0])
  })

  test('scenario 46: the deadline passes, or the work returns, during a call', async () => {
    const { root, settled, both, meddle } = await chainOn(stage())
    const answered = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    const [held, going] = [Promise.withResolvers<void>(), [...answered]]
    meddle(
      (request) => isCall(request, 'b'),
      async (request, pass) => {
        const response = await pass(request)
        going.shift()?.resolve()
        return held.promise.then(() => response)
      },
    )
    const leaving = async (one: Root): Promise<void> => {
      call(one, { row: 2 }).catch(() => undefined)
      await answered[0]?.promise
    }
    await expect(root.run(leaving)).rejects.toThrow('ended before one of its calls')
    await expect(root.run(both, { timeoutMs: 200 })).rejects.toMatchObject({ code: 'timed-out' })
    held.resolve()
    expect(await settled()).toEqual([0, 0, 0])
  })

  test('scenario 47: a commit names a resource that the service has dropped, and stays unfinished', async () => {
    const { root, settled, both, meddle, resourceOf } = await chainOn(stage())
    const without = new Service({
      name: 'b',
      secrets: { root: secret },
      resources: { db: resourceOf('b') },
    })
    meddle((request) => isOrder(request, 'b'), handlerOf(without, lost))
    expect((await root.run(both)).isComplete).toBe(false)
    expect((await root.recover())['b']).toMatchObject({ committed: 0, failed: 1 })
    expect(root.status.unfinished).toHaveLength(1)
    expect(await settled()).toEqual([1, 1, 1])
  })

  test('the parts of a call whose answer is no success are rolled back at once', async () => {
    const { root, settled, both, meddle, inDoubt } = await chainOn(stage())
    const failing = ({ headers }: Response): Response => new Response('', { status: 500, headers })
    meddle(
      (request) => isCall(request, 'b'),
      (request, pass) => pass(request).then(failing),
    )
    await root.run(both)
    expect(await root.recover().then(inDoubt)).toBe(0)
    expect(await settled()).toEqual([1, 0, 0])
  })
}

/** In MariaDB each prepared part keeps a connection at first. */
export function smallPoolsHold(stage: () => Stage, connections: number): void {
  test('a transaction makes more calls than the service has connections', async () => {
    const { root, settled } = await chainOn(stage())
    await root.run(async (one) => {
      for (let row = 1; row <= connections + 1; row++) await call(one, { row, sparesC: true })
    })
    expect(await settled()).toEqual([0, connections + 1, 0])
  })
}
