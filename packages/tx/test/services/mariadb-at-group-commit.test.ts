/** Phase two of several branches at once, and the early release of their global locks. */
import { hasServer } from '@lockstep/servers'
import { describe, expect, onTestFinished, test } from 'vitest'
import { Coordinator, mysqlAtResource, MysqlResource } from '../../src/index.ts'
import { promised, undo } from '../at/autocommit-cases.ts'
import { MemoryLog } from '../memory-resource.ts'
import { counted } from './bank.ts'
import { sharedServer } from './shared-servers.ts'

const take = 'update stock set n = n - 1 where sku = 1'
const locked = { code: 'row-locked' }

describe.skipIf(!hasServer('mariadb'))("AT's group commit in MariaDB", () => {
  const databaseOf = sharedServer('mariadb')
  let databases = 0

  /** `at` waits for no lock, and its phase two stops between `hold` and `resume`. `other` stands for another process. */
  async function shop() {
    const pool = await databaseOf(`groups${++databases}`)
    const rows = async (sql) => (await pool.query(sql))[0]
    await rows('create table stock (sku int primary key, n int)')
    await rows('insert into stock values (1, 100), (2, 100), (3, 100), (4, 100)')
    const groups = []
    let gate
    const observed = counted(pool, async (begin, statement) => {
      if (/^update lockstep_branch.*and state = 'open'$/s.test(statement?.sql)) {
        groups.push(statement.sql)
        await gate?.promise
      }
      return await begin()
    })
    const [at, other] = [observed, pool].map((one) => mysqlAtResource(one, { lockWaitMs: 0 }))
    await at.enable()
    const hold = () => (gate = Promise.withResolvers())
    const resume = () => gate?.resolve()
    onTestFinished(resume)
    const commit = (id) => at.finish({ id, evidence: '' }, 'commit', { isBackground: true })
    const counts = async () => (await rows('select n from stock order by sku')).map(({ n }) => n)
    return { at, other, pool, rows, groups, hold, resume, commit, counts }
  }

  test('branches that are decided together commit together, and each gets its own outcome', async () => {
    const { at, rows, groups, commit, counts } = await shop()
    const ids = []
    for (const sku of [1, 2, 3, 4])
      ids.push(await promised(at, `update stock set n = 0 where sku = ${sku}`))
    await undo(at, ids[2])
    const ends = await Promise.all([...ids, 'never/begun'].map(commit))
    expect(ends).toEqual(['committed', 'committed', 'rolled-back', 'committed', 'unknown'])
    expect(groups).toHaveLength(2)
    expect(await counts()).toEqual([0, 0, 100, 0])
    expect([await rows('select * from lockstep_change'), await at.prepared('')]).toEqual([[], []])
  })

  test('a branch whose marker is lost keeps its undo records, and its locks', async () => {
    const { at, rows, commit } = await shop()
    const id = await promised(at, take)
    await rows('delete from lockstep_branch')
    expect(await commit(id)).toBe('unknown')
    expect(await rows('select branch from lockstep_change')).toEqual([{ branch: id }])
    await expect(promised(at, take)).rejects.toMatchObject(locked)
  })

  test.each([',x', "'"])("a decided branch with %s in its ID frees no other's row", async (end) => {
    const { at, hold, resume, commit } = await shop()
    const id = (await promised(at, take)) + end
    const part = await at.begin({ id, timeoutMs: 60_000 })
    await part.session.query('delete from stock where sku = 4')
    hold()
    const committing = commit(id)
    await expect(promised(at, take)).rejects.toMatchObject(locked)
    resume()
    expect(await committing).toBe('committed')
  })

  test.each([
    take,
    'update stock set n = n - 1 where n < 100',
    'update stock set n = 98 where sku + 0 = 1',
  ])(
    "a decided branch's row is free for its resource, and an undecided one's is not: %s",
    async (sql) => {
      const { at, other, hold, resume, commit, counts } = await shop()
      const first = await promised(at, take)
      await expect(promised(at, sql)).rejects.toMatchObject(locked)
      hold()
      const committing = commit(first)
      const second = await promised(at, sql)
      expect((await counts())[0]).toBe(98)
      await expect(promised(at, sql)).rejects.toMatchObject(locked)
      await undo(at, second)
      await expect(promised(other, sql)).rejects.toMatchObject(locked)
      resume()
      expect([await committing, (await counts())[0]]).toEqual(['committed', 99])
    },
  )

  test("SKIP LOCKED returns a decided branch's row", async () => {
    const { at, hold, resume, commit } = await shop()
    const [first] = [
      await promised(at, take),
      await promised(at, 'delete from stock where sku = 4'),
    ]
    await promised(at, 'update stock set n = 0 where sku = 2')
    hold()
    const committing = commit(first)
    const part = await at.begin({ id: 'worker', timeoutMs: 60_000 })
    const [found] = await part.session.query('select sku from stock for update skip locked')
    expect(found).toEqual([{ sku: 1 }, { sku: 3 }])
    resume()
    await committing
  })

  test.each(['commit', 'rollback'])(
    'after a crash with two branches on one row, recovery may begin with the %s',
    async (firstStep) => {
      const { at, other, rows, hold, resume, commit, counts } = await shop()
      const first = await promised(at, take)
      hold()
      const lost = commit(first)
      const second = await promised(at, take)
      const steps = [
        [first, 'commit'],
        [second, 'rollback'],
      ]
      for (const [id, decision] of firstStep === 'commit' ? steps : steps.toReversed())
        await other.finish({ id, evidence: '' }, decision)
      expect([(await counts())[0], await rows('select * from lockstep_change')]).toEqual([99, []])
      resume()
      expect(await lost).toBe('committed')
    },
  )

  test('a commit in one phase keeps its locks, because it is the decision', async () => {
    const { at, groups, hold, resume } = await shop()
    const part = await at.begin({ id: 'alone', timeoutMs: 60_000 })
    await part.session.query(take)
    await part.changes()
    hold()
    const committing = part.commit()
    await expect.poll(() => groups.length, { timeout: 30_000 }).toBe(1)
    await expect(promised(at, take)).rejects.toMatchObject(locked)
    resume()
    await committing
  })

  test('no lock is released early once another process has waited in vain', async () => {
    const { at, other, rows, hold, resume, commit } = await shop()
    const reports = () => rows("select 1 from lockstep_branch where branch = 'lock wait'")
    const first = await promised(at, take)
    await expect(promised(at, take)).rejects.toMatchObject(locked)
    await commit(await promised(at, 'delete from stock where sku = 4'))
    expect(await reports()).toEqual([])
    await expect(promised(other, take)).rejects.toMatchObject(locked)
    await expect.poll(reports, { timeout: 30_000 }).toHaveLength(1)
    const isReleasedEarly = async (decided, reportAgeSeconds) => {
      await rows(
        `update lockstep_branch set changed = unix_timestamp() - ${reportAgeSeconds} where branch = 'lock wait'`,
      )
      await commit(decided)
      const holder = await promised(at, take)
      hold()
      const committing = commit(holder)
      const outcome = await promised(at, take).then(
        (id) => undo(at, id),
        (error) => error.code,
      )
      resume()
      await committing
      return outcome !== 'row-locked'
    }
    expect([await isReleasedEarly(first, -600), await isReleasedEarly(first, 2)]).toEqual([
      false,
      true,
    ])
  })

  test.each([
    ['only AT', true],
    ['XA too', false],
  ])("a coordinator's transaction with %s commits in a group: %s", async (_, isGrouped) => {
    const [east, west] = [await shop(), await shop()]
    const resources = { east: east.at, west: isGrouped ? west.at : new MysqlResource(west.pool) }
    const coordinator = await Coordinator.open({
      name: `groups${databases}`,
      resources,
      log: new MemoryLog(),
    })
    await coordinator.run(async (transaction) => {
      for (const name of ['east', 'west']) await (await transaction.on(name)).query(take)
    })
    await coordinator.close()
    expect(east.groups.map((sql) => sql.includes('branch in'))).toEqual([isGrouped])
    expect(await east.rows('select * from lockstep_change')).toEqual([])
  })
})
