import { describe, expect, test } from 'vitest'
import { checkOptions, guarded, option } from '../src/async/index.ts'
import { Cancellation } from '../src/index.ts'
import { libraryCases } from '../src/testing/index.ts'

/** A library that sends heartbeats, and has at most one planted mistake. */
function library(mistake?: string) {
  return {
    numbers: ['everyMs'],
    isObserved: true,
    hasEvents: true,
    hasSignals: true,
    open({ clock, options, observe }) {
      if (mistake === 'lets NaN pass' && options.everyMs < 0) throw new RangeError('everyMs')
      const checked = mistake === 'lets a misspelling pass' ? { everyMs: options.everyMs } : options
      if (mistake !== 'lets NaN pass') checkOptions(checked, { everyMs: option.duration() })
      const tell = mistake === 'trusts its observer' ? observe : guarded('observer', observe)
      const closed = new Cancellation()
      const ended = new Cancellation()
      const keys = new Set()
      let requests = 0
      const report = (level) =>
        mistake !== 'reports nothing' &&
        options.observer?.onEvent({ library: 'test', name: 'beat', level })
      const beat = async (signal) => {
        for (;;) {
          requests++
          report(mistake === 'logs every retry' ? 'warn' : 'debug')
          await clock.sleep(60_000, { signal, background: true })
        }
      }
      const timer = mistake === 'leaves a timer' ? setTimeout(() => {}, 600_000) : undefined
      const close = async () => closed.cancel()
      return {
        closable: mistake === 'cannot be disposed' ? { close } : { [Symbol.asyncDispose]: close },
        async operate(count) {
          tell()
          report(mistake === 'logs a success' ? 'info' : 'debug')
          if (mistake === 'leaks a listener') closed.addEventListener('abort', () => count)
          if (mistake === 'leaks a key') keys.add(count)
        },
        signals: async () =>
          mistake === 'shows no signal'
            ? []
            : [mistake === 'hands out its own signal' ? closed : closed.signal],
        async outage() {
          beat(mistake === 'retries for ever' ? ended : closed).catch(() => {})
          return () => requests
        },
        keys: () => keys.size,
        end() {
          ended.cancel()
          timers.push(timer)
        },
      }
    },
  }
}

const timers = []

describe('a sound library', () => {
  test.each(libraryCases(library()))('$name', ({ run }) => run())
})

test.for([
  ['lets NaN pass', /bad or misspelt/, /NaN was accepted/],
  ['lets a misspelling pass', /bad or misspelt/, /everyMS: 1000 was accepted/],
  ['hands out its own signal', /fetch/, /not an AbortSignal/],
  ['shows no signal', /fetch/, /hands out none/],
  ['cannot be disposed', /await using/, /no Symbol.asyncDispose/],
  ['leaves a timer', /await using/, /running: Timeout/],
  ['retries for ever', /retries/, /requests were sent after close/],
  ['trusts its observer', /observer/, /planted/],
  ['reports nothing', /Observer/, /no event/],
  ['logs a success', /Observer/, /success was logged/],
  ['logs every retry', /Observer/, /outage logged/],
  ['leaks a listener', /leak/, /bytes behind/],
  ['leaks a key', /leak/, /keys were left/],
] as const)('a library that %s fails its case', async ([mistake, title, problem]) => {
  const found = libraryCases(library(mistake)).find(({ name }) => title.test(name))
  await expect(found?.run()).rejects.toThrow(problem)
  for (const timer of timers.splice(0)) clearTimeout(timer)
})

test('a library without signals has no case for them', () => {
  const names = libraryCases({ ...library(), hasSignals: false }).map(({ name }) => name)
  expect(names.join()).not.toContain('signals')
})
