import { expect, test } from 'vitest'
import type { ObservedEvent } from '../../src/observe/observer.ts'
import { Outage } from '../../src/observe/outage.ts'
import { reportTo } from '../../src/observe/report.ts'

/** Makes one attempt each second. Returns the events that a log would show. */
function logOf(seconds: number, fails: (second: number) => boolean): string[] {
  const log: string[] = []
  let second = 0
  const onEvent = ({ name, level, failures }: ObservedEvent) =>
    level !== 'debug' && log.push(`${second} ${name} ${failures}`)
  const outage = new Outage(reportTo({ onEvent }, 'test'), 'scan', {
    elapsed: () => second * 1_000,
  })
  for (; second < seconds; second++) {
    if (fails(second)) outage.failed(new Error('down'))
    else outage.succeeded()
  }
  return log
}

test('an outage logs its start, ever rarer summaries with a count, and its end', () => {
  expect(logOf(400, (second) => second < 300)).toEqual([
    '0 scan-failed 1',
    '30 scan-failed 31',
    '90 scan-failed 91',
    '270 scan-failed 271',
    '300 scan-resumed 300',
  ])
})

test('an outage of a day logs about once an hour', () => {
  expect(logOf(86_400, () => true)).toHaveLength(29)
})

test('a later outage logs its own start', () => {
  expect(logOf(30, (second) => second % 20 === 0)).toEqual([
    '0 scan-failed 1',
    '1 scan-resumed 1',
    '20 scan-failed 1',
    '21 scan-resumed 1',
  ])
})

test('failures among successes count as one outage', () => {
  const log = logOf(400, (second) => second < 300 && second % 2 === 0)
  expect([log.length, log.at(-1)]).toEqual([7, '308 scan-resumed 149'])
})
