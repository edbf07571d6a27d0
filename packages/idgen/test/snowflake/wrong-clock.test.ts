/** What stays of a clock that was wrong for a moment. */
import { settled } from '@lockstep/testing/settled'
import { VirtualTime } from '@lockstep/testing/virtual-time'
import { describe, expect, test } from 'vitest'
import type { OpenSnowflakeOptions } from '../../src/snowflake/options.ts'
import { Snowflake } from '../../src/snowflake/snowflake.ts'
import { TestClock } from '../test-clock.ts'
import { TestDisk } from '../test-mark.ts'

const startMs = 1_700_000_000_000
const dayMs = 24 * 3_600_000

interface Machine {
  readonly clock: TestClock
  readonly disk: TestDisk
  readonly open: (options?: Partial<OpenSnowflakeOptions>) => Promise<Snowflake>
  /** Lets time pass in steps, so that background work gets its turns. */
  readonly pass: (ms: number) => Promise<void>
}

function machine(): Machine {
  const clock = new TestClock(startMs)
  const disk = new TestDisk(clock)
  return {
    clock,
    disk,
    open: (options) => Snowflake.open({ worker: 1, clock, mark: disk.mark(), ...options }),
    pass: async (ms) => {
      for (let passed = 0; passed < ms; passed += 50) {
        clock.pass(50)
        await settled()
      }
    },
  }
}

describe('a clock that shows tomorrow for 300 ms', () => {
  test.for(['after the start', 'at the start'])('%s is not kept in the mark', async (when) => {
    const { clock, disk, open, pass } = machine()
    if (when === 'at the start') clock.step(dayMs)
    await open()
    if (when === 'after the start') clock.step(dayMs)
    await pass(300)
    clock.step(-dayMs)
    await pass(500)
    expect(disk.markMs).toBeLessThan(clock.shows + 2_000)
    // The process is killed, and starts again.
    const next = await open()
    expect(next.layout.fieldsOf(await next.next()).timeMs).toBeLessThan(clock.shows + 2_000)
  })

  test('is kept if an id needed it, and the error says what to do', async () => {
    const { clock, open } = machine()
    const first = await open()
    clock.step(dayMs)
    const id = await first.next()
    await first.close()
    clock.step(-dayMs)
    for (const policy of ['wait', 'borrow'] as const) {
      const next = await open({ clockBack: { policy } })
      const began = clock.elapsed()
      await expect(next.next()).rejects.toMatchObject({
        code: 'clock-behind',
        message: expect.stringContaining('use another worker id'),
        retryAfterMs: expect.toSatisfy((ms: number) => ms > dayMs - 5_000),
      })
      // No one waits for a day.
      expect(clock.elapsed() - began).toBeLessThan(10_000)
    }
    clock.step(dayMs)
    expect(await (await open()).next()).toBeGreaterThan(id)
  })

  test('costs a life without ids nothing', async () => {
    const { clock, disk, open } = machine()
    clock.step(dayMs)
    const generator = await open()
    clock.step(-dayMs)
    await generator.close()
    expect(disk.markMs).toBeLessThan(clock.shows)
  })
})

test('a start that can give no ids yet does not move the mark', async () => {
  const { clock, disk, open, pass } = machine()
  const first = await open()
  first.nextSync()
  clock.step(-5_000)
  const { markMs } = disk
  for (let start = 0; start < 20; start++) {
    const generator = await open()
    expect(() => generator.nextSync()).toThrow(expect.objectContaining({ code: 'clock-behind' }))
    await pass(100)
  }
  expect(disk.markMs).toBe(markMs)
})

test('a clock that was corrected by an hour gives ids after one more save', async () => {
  const { clock, open, pass } = machine()
  const ids = await open()
  clock.step(3_600_000)
  await pass(500)
  expect(() => ids.nextSync()).toThrow(expect.objectContaining({ code: 'unavailable' }))
  await settled()
  expect(ids.layout.fieldsOf(ids.nextSync()).timeMs).toBe(clock.shows)
  await pass(5_000)
  ids.nextSync()
})

test.for(['load', 'save'] as const)(
  'a mark whose %s never ends gives an error',
  async (hanging) => {
    const clock = new VirtualTime()
    const saves = [() => Promise.resolve()]
    const never = (): Promise<never> => new Promise(() => {})
    const mark = {
      load: () => (hanging === 'load' ? never() : Promise.resolve(undefined)),
      save: () => (saves.pop() ?? never)(),
    }
    const opening = Snowflake.open({ worker: 1, layout: { epochMs: 0 }, clock, mark })
    const taking = opening.then(async (ids) => {
      await clock.sleep(5_000)
      return ids.next()
    })
    const refusal = { code: 'unavailable', message: expect.stringContaining('within 10000 ms') }
    await Promise.all([expect(taking).rejects.toMatchObject(refusal), clock.run(16_000)])
  },
)
