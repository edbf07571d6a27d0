import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { Visitor } from '@lockstep/testing/visitor'
import { expect, onTestFinished, test } from 'vitest'
import { startLockstep } from '../../command.ts'

const watchMs = 600_000

/** Lets viewers watch a live run of three Raft nodes. If there are several, the last one never reads. */
async function watch(count: number) {
  const { child, line, finished } = startLockstep(['play', '--port', '0'])
  onTestFinished(async () => void (child.kill('SIGINT') && (await finished)))
  const url = (await line('Lockstep is at')).split(' ').at(-1) ?? ''
  const owner = await Visitor.connect(url)
  await owner.ask({ type: 'go-live', lab: 'raft', nodes: 3 })
  const attach = {
    type: 'attach',
    run: owner.latest.attached?.run ?? '',
    key: await owner.issue('watch'),
  } as const
  const join = async () => {
    const viewer = await Visitor.connect(url)
    await viewer.ask(attach)
    return viewer
  }
  const viewers = await Promise.all(Array.from({ length: count }, join))
  owner.socket.close()
  let stalled = count > 1 ? await join() : undefined
  for (const began = performance.now(); performance.now() - began < watchMs; await sleep(250)) {
    // A page asks for the caption of its newest row four times a second.
    for (const viewer of viewers)
      void viewer.ask({ type: 'tell', row: Math.max(0, viewer.nextRow - 1) })
    // It answers no ping, but keeps its connection with pongs of its own.
    stalled?.socket.pause()
    if (stalled?.socket.readyState === 1) stalled.socket.pong()
    else stalled = undefined
  }
  const status = readFileSync(`/proc/${child.pid}/status`, 'utf8')
  const peakMb = Number(/VmHWM:\s+(\d+)/.exec(status)?.[1]) / 1024
  return { peakMb, viewers, stalled }
}

test('sixty viewers take at most twice the memory of one, and one who never reads holds nobody back', {
  timeout: 2 * watchMs,
}, async () => {
  const [one, sixty] = await Promise.all([watch(1), watch(60)])
  const kbPerSecond = (sixty.viewers[0]?.bytes ?? 0) / watchMs
  console.log(
    `peak MB: ${one.peakMb} with one, ${sixty.peakMb} with sixty; ${kbPerSecond} KB/s each`,
  )
  expect(sixty.peakMb).toBeLessThan(2 * one.peakMb)
  expect(sixty.stalled).toBeDefined()
  for (const viewer of sixty.viewers) {
    expect([viewer.socket.readyState, viewer.gaps, viewer.skips]).toEqual([1, 0, 0])
    expect(viewer.nextRow).toBeGreaterThan(100 * (sixty.stalled?.nextRow ?? 0))
  }
})
