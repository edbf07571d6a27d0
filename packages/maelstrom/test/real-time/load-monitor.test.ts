import { expect, test } from 'vitest'
import { LoadMonitor } from '../../src/real-time/load-monitor.ts'

test.for([
  [0.5, 100, undefined],
  [0.01, 100, false],
  [0.5, 400, false],
  [0.5, 2_000, true],
] as const)(
  'an idle share of %d and a lag of %d ms count as stalled: %s',
  ([idle, lagMs, isStalled]) => {
    let nowMs = 0
    const monitor = new LoadMonitor(() => ({ idle: idle * nowMs, all: nowMs }))
    for (; nowMs < 5_000; nowMs += 50) monitor.observe(nowMs, nowMs - (nowMs === 3_000 ? lagMs : 0))
    expect(monitor.overload?.isStalled).toBe(isStalled)
  },
)
