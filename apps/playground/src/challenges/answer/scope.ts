import * as check from '@lockstep/check'
import * as process from '@lockstep/process'
import * as sim from '@lockstep/sim'
import { Mistake } from './mistake.ts'

const modules: ReadonlyMap<string, object> = new Map<string, object>([
  ['@lockstep/check', check],
  ['@lockstep/process', process],
  ['@lockstep/sim', sim],
])

/**
 * The names that an answer sees in place of the global ones. Real clocks, timers and random numbers would make
 * two runs of one seed differ, so they fail with a hint. This helps an honest reader, and contains nobody.
 */
export function scopeOf(
  fail: (mistake: Mistake) => never,
  log: (...values: readonly unknown[]) => void,
): Readonly<Record<string, unknown>> {
  const refused = (name: string): (() => never) =>
    function refuse() {
      return fail(new Mistake({ say: 'impure', name }))
    }
  return {
    require: (name: string) => {
      const known = [...modules.keys()]
      return modules.get(name) ?? fail(new Mistake({ say: 'unknown-module', name, known }))
    },
    console: { log, info: log, warn: log, error: log, debug: log },
    Math: Object.create(Math, { random: { value: refused('Math.random') } }) as unknown,
    Date: Object.assign(refused('Date'), { now: refused('Date.now') }),
    performance: { now: refused('performance.now') },
    crypto: {
      randomUUID: refused('crypto.randomUUID'),
      getRandomValues: refused('crypto.getRandomValues'),
    },
    setTimeout: refused('setTimeout'),
    setInterval: refused('setInterval'),
    setImmediate: refused('setImmediate'),
  }
}
