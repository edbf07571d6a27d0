import type { Progress } from './report.ts'

const repeatAfterMs = 250

/** Passes on every change of progress, and an unchanged one only often enough to feed a watchdog. */
export function heartbeat(send: (progress: Progress) => void): (progress: Progress) => void {
  let last: Progress | undefined
  let sentAtMs = 0
  return (progress) => {
    const nowMs = performance.now()
    const isSame = progress.stage === last?.stage && progress.done === last.done
    if (isSame && nowMs - sentAtMs < repeatAfterMs) return
    last = progress
    sentAtMs = nowMs
    send(progress)
  }
}
