import { run } from '@lockstep/sim'
import { describe, expect, it, onTestFinished } from 'vitest'
import { completeConfig } from '../../src/core/config.ts'
import { RaftNode } from '../../src/core/node.ts'
import { paper } from '../../src/core/rules.ts'
import { counterLab } from './counter-lab.ts'
import { type CounterModule, workFolder, writeCounter } from './example.ts'

const ids = ['n1', 'n2', 'n3']

describe('the counter in the README', () => {
  it('counts every addition once in the simulator, while its leaders crash', async () => {
    const folder = workFolder()
    onTestFinished(folder.remove)
    const counter = (await import(writeCounter(folder.path))) as CounterModule
    const lab = counterLab(counter, counter.build)
    for (const seed of [1, 2, 3, 4, 5]) {
      const { verdict, marks } = await run(lab, { ...lab.scenario, seed })
      expect(verdict).toMatchObject({ is: 'holds' })
      expect(marks.get('became leader')).toBeGreaterThan(2)
    }
  })

  it('would be seen to count wrongly if retries were applied again', async () => {
    const folder = workFolder()
    onTestFinished(folder.remove)
    const counter = (await import(writeCounter(folder.path))) as CounterModule
    const machine = () => {
      let count = 0
      return {
        apply: (by: number) => (count += by),
        query: () => count,
        save: () => count,
        restore: (saved: number) => void (count = saved),
      }
    }
    const forgetful = { ...paper, mayApply: () => true }
    const config = completeConfig({ nodes: ids })
    const lab = counterLab(
      counter,
      (context) => new RaftNode(context, config, forgetful, machine()),
    )
    expect((await run(lab, lab.scenario)).verdict.is).toBe('violated')
  })
})
