import type { InterruptibleClock } from '@lockstep/process'
import { expect, test } from 'vitest'
import { Election } from '../src/election/election.ts'
import type { LockStore } from '../src/core/lock-store.ts'
import type { Lock, Locks } from '../src/core/locks.ts'
import { usingAll } from '../src/core/using-all.ts'

/** A kind of lock under test, in real or in virtual time. */
export interface LockBench {
  /** Another client of the same store. A silent one never extends its locks, like a paused program. */
  client(options?: { readonly isSilent?: boolean; readonly client?: string }): Locks
  readonly store: LockStore
  /** Lets time pass. */
  pass(ms: number): Promise<void>
  /** Waits until every caller has its answer, or its place in the queue. */
  settle(): Promise<void>
  /** Lets time pass until the promise is settled. */
  done<Result>(promise: Promise<Result>): Promise<Result>
}

/** A clock on which nothing happens in the background. */
export function silent(clock: InterruptibleClock): InterruptibleClock {
  return {
    wall: () => clock.wall(),
    elapsed: () => clock.elapsed(),
    sleep: (after, options) =>
      options?.background === true ? new Promise(() => undefined) : clock.sleep(after, options),
  }
}

/** A busy machine must not miss the extensions of a living holder. */
export const ttlMs = 4_000

/** What every kind of lock promises. Two runs in one store need another `prefix` for their resources. */
export function locksHold(bench: () => LockBench, prefix = ''): void {
  let count = 0
  const fresh = (): string => `${prefix}resource ${++count}`

  test('one caller at a time has a lock, and each has a higher token', async () => {
    const [a, b] = [bench().client(), bench().client()]
    const name = fresh()
    const first = await bench().done(a.acquire(name))
    expect(first.isHeld()).toBe(true)
    expect(await bench().done(b.tryAcquire(name))).toBeUndefined()
    expect(await bench().done(a.tryAcquire(name))).toBeUndefined()
    expect(await bench().done(first.release())).toBe(true)
    expect(first.isHeld()).toBe(false)
    const second = (await bench().done(b.tryAcquire(name))) as Lock
    expect(second.token).toBeGreaterThan(first.token)
    expect(await bench().done(first.release())).toBe(true)
    expect(second.isHeld()).toBe(true)
    expect(await bench().done(a.tryAcquire(name))).toBeUndefined()
    await bench().done(second.release())
  })

  test('clients with the same name exclude each other, and are shown by that name', async () => {
    const name = fresh()
    const twin = (): Locks => bench().client({ client: 'web-1' })
    const first = await bench().done(twin().acquire(name))
    expect(await bench().done(twin().tryAcquire(name))).toBeUndefined()
    const waiting = twin().acquire(name, { waitMs: 60_000 })
    await bench().done(first.extend())
    expect(await bench().done(twin().holderOf(name))).toMatchObject({ client: 'web-1' })
    expect(await bench().done(first.release())).toBe(true)
    const second = await bench().done(waiting)
    expect(second.token).toBeGreaterThan(first.token)
    await bench().done(second.release())
  })

  test('a leader that restarts under its name waits for its old lock, and gets a higher term', async () => {
    const name = fresh()
    const campaign = (isSilent: boolean) =>
      new Election({ locks: bench().client({ client: 'node-1', isSilent }), name }).campaign({
        ttlMs,
      })
    const crashed = await bench().done(campaign(true))
    const restarted = await bench().done(campaign(false))
    expect([crashed.isLeading(), restarted.isLeading()]).toEqual([false, true])
    expect(restarted.term).toBeGreaterThan(crashed.term)
    await bench().done(restarted.resign())
  })

  test('a holder whose name has only a counter, as in earlier releases, is not taken for its namesake', async () => {
    const name = fresh()
    const released = { resource: name, holder: 'web-1/1', ttlMs, holdersMax: 1 }
    const lock = await bench().done(bench().client({ client: 'web-1' }).acquire(name))
    expect(await bench().done(bench().store.ask(released, false))).toMatchObject({ is: 'taken' })
    await bench().done(lock.release())
  })

  test('callers get a lock in the order in which they began to wait', async () => {
    const name = fresh()
    const holder = await bench().done(bench().client().acquire(name))
    const order: number[] = []
    let inside = 0
    const waiting: Promise<void>[] = []
    for (let number = 0; number < 5; number++) {
      const work = async (): Promise<void> => {
        expect(++inside).toBe(1)
        order.push(number)
        await Promise.resolve()
        inside--
      }
      waiting.push(bench().client().using(name, { waitMs: 60_000 }, work))
      await bench().settle()
    }
    expect(order).toEqual([])
    await bench().done(holder.release())
    await bench().done(Promise.all(waiting))
    expect(order).toEqual([0, 1, 2, 3, 4])
  })

  test('nobody overtakes a caller who waits', async () => {
    const name = fresh()
    const [a, b, c] = [bench().client(), bench().client(), bench().client()]
    const first = await bench().done(a.acquire(name))
    const waiting = b.acquire(name)
    await bench().settle()
    const [, barged] = await bench().done(Promise.all([first.release(), c.tryAcquire(name)]))
    expect(barged).toBeUndefined()
    await bench().done((await bench().done(waiting)).release())
  })

  test('a caller who has waited too long hears it, and leaves the queue', async () => {
    const name = fresh()
    const [a, b] = [bench().client(), bench().client()]
    const first = await bench().done(a.acquire(name))
    const late = bench().done(b.acquire(name, { waitMs: 60 }))
    await expect(late).rejects.toMatchObject({ name: 'LockError', code: 'timeout' })
    await bench().done(first.release())
    // A place that stayed in the queue would last for longer than this.
    const next = await bench().done(a.acquire(name, { waitMs: 8_000 }))
    await bench().done(next.release())
  })

  test('a signal ends a wait with its reason, and the next caller is served', async () => {
    const name = fresh()
    const [a, b, c] = [bench().client(), bench().client(), bench().client()]
    const first = await bench().done(a.acquire(name))
    const leaving = new AbortController()
    const left = b.acquire(name, { signal: leaving.signal }).catch((reason: unknown) => reason)
    await bench().settle()
    const waiting = c.acquire(name)
    await bench().settle()
    leaving.abort('enough')
    expect(await bench().done(left)).toBe('enough')
    await bench().done(first.release())
    await bench().done((await bench().done(waiting)).release())
    await expect(a.acquire(name, { signal: leaving.signal })).rejects.toBe('enough')
  })

  test('a lock outlives its time to live while its holder works', async () => {
    const name = fresh()
    const lock = await bench().done(bench().client().acquire(name, { ttlMs }))
    await bench().pass(1.1 * ttlMs)
    expect(lock.isHeld()).toBe(true)
    expect(await bench().done(bench().client().tryAcquire(name))).toBeUndefined()
    await bench().done(lock.extend())
    expect(await bench().done(lock.release())).toBe(true)
    await expect(bench().done(lock.extend())).rejects.toMatchObject({ code: 'lost' })
  })

  test('a silent holder loses its lock, and cannot take it from the next one', async () => {
    const name = fresh()
    const sleeper = await bench().done(bench().client({ isSilent: true }).acquire(name, { ttlMs }))
    const next = await bench().done(
      bench()
        .client()
        .acquire(name, { waitMs: 20 * ttlMs }),
    )
    expect(sleeper.isHeld()).toBe(false)
    expect(next.token).toBeGreaterThan(sleeper.token)
    await expect(bench().done(sleeper.extend())).rejects.toMatchObject({ code: 'lost' })
    expect(sleeper.signal.reason).toMatchObject({ code: 'lost' })
    expect(await bench().done(sleeper.release())).toBe(false)
    expect(next.isHeld()).toBe(true)
    expect(await bench().done(bench().client().tryAcquire(name))).toBeUndefined()
    expect(await bench().done(next.release())).toBe(true)
  })

  test('closed locks extend nothing, and refuse those who wait or ask', async () => {
    const name = fresh()
    const closing = bench().client()
    await bench().done(closing.acquire(name, { ttlMs }))
    const waiting = closing.acquire(name, { waitMs: 20 * ttlMs }).catch((error: unknown) => error)
    await bench().settle()
    await bench().done(closing.close())
    expect(await bench().done(waiting)).toMatchObject({ code: 'unavailable' })
    await expect(closing.tryAcquire(fresh())).rejects.toMatchObject({ code: 'unavailable' })
    const next = bench()
      .client()
      .acquire(name, { ttlMs, waitMs: 20 * ttlMs })
    expect(await bench().done((await bench().done(next)).release())).toBe(true)
  })

  test('a caller who vanishes while it waits does not block the others', async () => {
    const name = fresh()
    const first = await bench().done(bench().client().acquire(name))
    const vanished = { resource: name, holder: 'vanished/1', ttlMs, holdersMax: 1 }
    expect(await bench().done(bench().store.ask(vanished, true))).toMatchObject({ is: 'taken' })
    const waiting = bench()
      .client()
      .acquire(name, { ttlMs, waitMs: 20 * ttlMs })
    await bench().settle()
    await bench().done(first.release())
    await bench().done((await bench().done(waiting)).release())
  })

  test('a lock is released after its work, also if the work fails', async () => {
    const name = fresh()
    const locks = bench().client()
    expect(await bench().done(locks.using(name, {}, async ({ token }) => token > 0))).toBe(true)
    const failing = locks.using(name, {}, () => Promise.reject(new RangeError('no work')))
    await expect(bench().done(failing)).rejects.toThrow('no work')
    const disposed = await bench().done(locks.acquire(name, { waitMs: 0 }))
    await bench().done(disposed[Symbol.asyncDispose]())
    expect(disposed.isHeld()).toBe(false)
    const again = await bench().done(locks.acquire(name, { waitMs: 0 }))
    await bench().done(again.release())
  })

  test('a holder can enter its lock again, and the last release frees it', async () => {
    const name = fresh()
    const locks = bench().client()
    const rival = bench().client()
    const outer = await bench().done(locks.acquire(name, { ttlMs }))
    const inner = await bench().done(locks.acquire(name, { within: outer }))
    const innermost = await bench().done(locks.acquire(name, { within: inner }))
    expect([inner.token, innermost.token]).toEqual([outer.token, outer.token])
    await bench().done(inner.release())
    await bench().done(inner.release())
    await bench().done(outer.release())
    await bench().pass(1.1 * ttlMs)
    expect([outer, inner, innermost].map((lock) => lock.isHeld())).toEqual([false, false, true])
    expect(await bench().done(rival.tryAcquire(name))).toBeUndefined()
    expect(await bench().done(innermost.release())).toBe(true)
    const next = await bench().done(rival.acquire(name, { waitMs: 0 }))
    await expect(bench().done(locks.acquire(name, { within: outer }))).rejects.toMatchObject({
      code: 'lost',
    })
    await bench().done(next.release())
  })

  test('callers who need the same locks in another order never block each other', async () => {
    const names = [fresh(), fresh(), fresh()]
    const orders = [names, names.toReversed(), [names[1], names[0], names[1]] as string[]]
    const working = orders.map((order) =>
      usingAll(bench().client(), order, { waitMs: 60_000 }, async (held) => {
        await bench().settle()
        return [...held.values()].every((lock) => lock.isHeld()) && held.size
      }),
    )
    expect(await bench().done(Promise.all(working))).toEqual([3, 3, 2])
  })

  test('an observer of an election hears of each leader, and of the time without one', async () => {
    const name = fresh()
    const clock = { wall: () => 0, elapsed: () => 0, sleep: () => Promise.resolve() }
    const electionOf = (client: string): Election =>
      new Election({ locks: bench().client({ client }), name, clock })
    const leaders = electionOf('observer').observe()
    const told = async (): Promise<unknown> => (await bench().done(leaders.next())).value
    for (const client of ['first', 'é |/%']) {
      expect(await told()).toBeUndefined()
      const leadership = await bench().done(electionOf(client).campaign())
      // A master of Redlock that was asked twice has counted once more.
      const token: unknown = expect.toBeOneOf([leadership.term, leadership.term + 1])
      expect(await told()).toEqual({ client, token })
      await bench().done(leadership.resign())
    }
  })

  test('each name is a lock of its own, however odd it is', async () => {
    const names = [
      'a',
      'A',
      'a ',
      'a}b',
      'a%7Db',
      '}',
      '{}',
      '锁',
      'é',
      'e\u0301',
      'a\0b',
      'a\nb',
    ].map((name) => prefix + name)
    const locks = bench().client()
    const held = await bench().done(
      Promise.all(names.map((name) => locks.acquire(name, { waitMs: 0 }))),
    )
    expect(held.map(({ resource }) => resource)).toEqual(names)
    await bench().done(Promise.all(held.map((lock) => lock.release())))
  })
}

/** What a store promises that lets several holders in. */
export function sharedLocksHold(bench: () => LockBench): void {
  let count = 0
  const fresh = (): string => `shared ${++count}`
  const readers = { holdersMax: Number.POSITIVE_INFINITY, waitMs: 60_000 }

  test('readers share a lock, and a writer waits for all of them', async () => {
    const name = fresh()
    const locks = bench().client()
    const first = await bench().done(locks.acquire(name, readers))
    const second = await bench().done(bench().client().acquire(name, readers))
    expect(second.token).toBe(first.token)
    const writing = bench().client().acquire(name, { waitMs: 60_000 })
    await bench().settle()
    expect(await bench().done(locks.tryAcquire(name, readers))).toBeUndefined()
    const late = bench().client().acquire(name, readers)
    await bench().settle()
    await bench().done(first.release())
    expect(await bench().done(locks.tryAcquire(name))).toBeUndefined()
    await bench().done(second.release())
    const writer = await bench().done(writing)
    expect(writer.token).toBeGreaterThan(second.token)
    expect(await bench().done(locks.tryAcquire(name, readers))).toBeUndefined()
    await bench().done(writer.release())
    await bench().done((await bench().done(late)).release())
  })

  test('readers who waited for a writer get in together', async () => {
    const name = fresh()
    const writer = await bench().done(bench().client().acquire(name))
    const waiting = Array.from({ length: 4 }, () => bench().client().acquire(name, readers))
    await bench().settle()
    await bench().done(writer.release())
    const inside = await bench().done(Promise.all(waiting))
    expect(new Set(inside.map(({ token }) => token)).size).toBe(1)
    await bench().done(Promise.all(inside.map((lock) => lock.release())))
  })

  test('a reader can enter its lock again as a reader, and never as a writer', async () => {
    const name = fresh()
    const locks = bench().client()
    const within = await bench().done(locks.acquire(name, readers))
    await expect(locks.acquire(name, { within })).rejects.toMatchObject({ code: 'invalid-option' })
    const signal = AbortSignal.abort('enough')
    await expect(locks.acquire(name, { ...readers, within, signal })).rejects.toBe('enough')
    const inner = await bench().done(locks.acquire(name, { ...readers, within }))
    expect(await bench().done(Promise.all([inner.release(), within.release()]))).toEqual([
      true,
      true,
    ])
  })

  test('a semaphore lets in as many as its callers say, one for each who leaves', async () => {
    const name = fresh()
    const options = { holdersMax: 3, waitMs: 60_000 }
    const inside: Lock[] = []
    const all: Promise<unknown>[] = []
    for (let caller = 0; caller < 6; caller++) {
      all.push(
        bench()
          .client()
          .acquire(name, options)
          .then((lock) => inside.push(lock)),
      )
      await bench().settle()
    }
    for (const entered of [3, 4, 5, 6]) {
      await bench().done(Promise.all(all.slice(0, entered)))
      await bench().settle()
      expect(inside).toHaveLength(3)
      await bench().done((inside.splice(1, 1)[0] as Lock).release())
    }
    await bench().done(Promise.all(inside.map((lock) => lock.release())))
  })

  test('the smallest number of all holders counts', async () => {
    const name = fresh()
    const locks = bench().client()
    const first = await bench().done(locks.acquire(name, { holdersMax: 2, waitMs: 0 }))
    const second = await bench().done(locks.acquire(name, { holdersMax: 5, waitMs: 0 }))
    expect(await bench().done(locks.tryAcquire(name, { holdersMax: 5 }))).toBeUndefined()
    await bench().done(Promise.all([first.release(), second.release()]))
    const alone = await bench().done(locks.acquire(name, { waitMs: 0 }))
    await bench().done(alone.release())
  })

  test('a holder of a semaphore that falls silent makes room for another one', async () => {
    const name = fresh()
    const two = { holdersMax: 2, ttlMs }
    const sleeper = await bench().done(bench().client({ isSilent: true }).acquire(name, two))
    const living = await bench().done(bench().client().acquire(name, two))
    const options = { ...two, waitMs: 20 * ttlMs }
    const next = await bench().done(bench().client().acquire(name, options))
    expect([sleeper.isHeld(), living.isHeld(), next.isHeld()]).toEqual([false, true, true])
    await bench().done(Promise.all([living.release(), next.release()]))
  })
}
