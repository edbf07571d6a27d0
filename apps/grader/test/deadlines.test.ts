import { describe, expect, test } from 'vitest'
import { Program } from '../src/answer/program.ts'
import { challenges } from '../src/catalogue.ts'
import { limits } from '../src/grading/examine.ts'
import { gradedIn } from './graded.ts'

describe.for(challenges.filter(({ isProtocol }) => isProtocol))('$id', (challenge) => {
  const { id, solution, words } = challenge
  const [english = '', chinese] = [words.en, words.zh].map((one) => one?.task.join(' '))
  const deadlines = /answer within ([\d.]+) s/.exec(english)?.slice(1) ?? []

  test('the task states the shortest timeout of its clients, and the limit on steps', () => {
    const { trials, seeded } = challenge.runsOf(new Program(solution))
    const all = [...seeded, ...trials.map(({ scenario }) => scenario)]
    const timeout = Math.min(...all.map(({ work }) => work.timeoutMs)) / 1_000
    expect(english).toContain(`answered within ${timeout} s`)
    expect(chinese).toContain(`在 ${timeout} 秒内得到响应`)
    for (const task of [english, chinese])
      expect(task).toContain(limits.stepsMax.toLocaleString('en'))
  })

  test.for(deadlines)(
    'during faults a reply may take the %s s of the task, but not much longer',
    async (seconds) => {
      const resultAfter = async (ms: number) => {
        const code = `${solution.replace('export function node', 'function prompt')}
export const node = (self) => prompt({ ...self, on: (type, handler) => self.on(type, async (body, from) =>
  (await Promise.all([handler(body, from), from[0] === 'c' && self.sleep(${ms})]))[0]) })`
        const { result } = await gradedIn(id, code, ({ trials }) => ({
          trials: trials.filter(
            ({ demands, scenario }) =>
              demands && 'length' in scenario.faults && scenario.faults.length > 0,
          ),
          seeded: [],
          seeds: 0,
        }))
        return result
      }
      expect(chinese).toContain(`在 ${seconds} 秒内响应`)
      expect([await resultAfter(1_000 * Number(seconds)), await resultAfter(2_200)]).toEqual([
        'passed',
        'no-progress',
      ])
    },
  )
})
