import { expect, onTestFinished, test, vi } from 'vitest'
import { withSilenceLimit } from '../../src/page/session/silence.ts'
import type { Listener } from '../../src/page/session/transport.ts'

test('a connection is lost, once, after a silence, and not while messages come', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const events: string[] = []
  let server!: Listener
  const connect = (listener: Listener) => {
    server = listener
    return { send: () => {}, close: () => void events.push('close') }
  }
  withSilenceLimit(connect, 1_000)({ message: () => {}, closed: () => void events.push('lost') })
  for (let count = 0; count < 5; count++) {
    vi.advanceTimersByTime(999)
    server.message({ type: 'audience', viewers: 1 })
  }
  expect(events).toEqual([])
  vi.advanceTimersByTime(1_000)
  expect(events).toEqual(['close', 'lost'])
  server.closed()
  expect(events).toEqual(['close', 'lost'])
})
