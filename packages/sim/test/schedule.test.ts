import {
  execute,
  parseScenario,
  run,
  type Scenario,
  type ScheduledEvent,
  shrink,
} from '@lockstep/sim'
import { describe, expect, test } from 'vitest'
import { backupLab } from './explore/backup-lab.ts'

const add = { do: 'request', node: 'n1', name: 'add' } as const
const sync = (node: string): ScheduledEvent => ({ do: 'sync', node })
const copy = (number: number): ScheduledEvent => ({
  do: 'deliver',
  node: 'n2',
  from: 'n1',
  number,
  type: 'copy',
})

function scheduled(schedule: readonly ScheduledEvent[]): Scenario {
  const work = { script: [], timeoutMs: 100 }
  return {
    v: 1,
    lab: 'backup',
    seed: 1,
    nodes: 2,
    work,
    faults: [],
    schedule,
    healMs: 1000,
    quietMs: 100,
  }
}

describe('a schedule', () => {
  test('alone decides what happens until its end, and then the run goes on', async () => {
    const twice = [add, sync('n1'), add, sync('n1'), add, add, add, add, copy(1)]
    const execution = execute(backupLab, scheduled(twice))
    await execution.advance({ untilMs: 95 })
    const stands = (): unknown =>
      execution.states().map(({ process, unsynced }) => [process?.view(), unsynced])
    expect(stands()).toEqual([
      [{ id: 'n1', count: 6 }, 4],
      [{ id: 'n2', count: 1 }, 1],
    ])
    await execution.advance()
    expect(stands()).toEqual([
      [{ id: 'n1', count: 6 }, 0],
      [{ id: 'n2', count: 6 }, 0],
    ])
    expect(execution.finish().verdict.is).toBe('holds')
  })

  test.for<[string, ScheduledEvent]>([
    ['a message that was not sent', copy(2)],
    [
      'a message of another type',
      { do: 'deliver', node: 'n2', from: 'n1', number: 1, type: 'add' },
    ],
    ['a timer that is not set', { do: 'timeout', node: 'n2', timer: 'resend' }],
    ['a request that the lab does not offer', { ...add, node: 'n2' }],
    ['a sync of nothing', sync('n2')],
    ['an unknown node', { do: 'restart', node: 'n9' }],
  ])('with %s gives no pass', async ([, event]) => {
    const { verdict } = await run(backupLab, scheduled([add, sync('n1'), event]))
    expect(verdict).toMatchObject({
      is: 'unknown',
      by: 'schedule',
      text: expect.stringContaining('Event 3'),
    })
  })

  test('is checked when it is read, and must end before the heal', () => {
    const wrong = { ...scheduled([]), schedule: [add, { do: 'sync' }] }
    expect(() => parseScenario(wrong, [backupLab])).toThrow(
      expect.objectContaining({ path: 'schedule[1].node' }),
    )
    expect(() => execute(backupLab, { ...scheduled([add]), healMs: 20 })).toThrow(
      expect.objectContaining({ path: 'healMs' }),
    )
  })

  test('stays whole when its scenario is shrunk', async () => {
    const copied = { do: 'deliver', node: 'n1', from: 'n2', number: 1, type: 'copied' } as const
    const schedule = [add, sync('n1'), copy(1), copied, { do: 'restart', node: 'n2' } as const]
    const shrunk = await shrink(backupLab, { ...scheduled(schedule), flaws: ['ack-early'] })
    expect(shrunk).toMatchObject({
      verdict: { by: 'durability' },
      scenario: { schedule, healMs: 61 },
    })
  })
})
