import type { RaceProgress } from '@lockstep/race'
import { printDiagnostic } from '../terminal/output.ts'
import type { Texts } from './texts.ts'

const eraseLine = '\r\u001b[K'
/** In a log, a line follows after this many of each. */
const perLine = { schedules: 50, serialRuns: 20, restarts: 5 }

/** Shows a search's progress on stderr: one changing line in a terminal, and a few lines elsewhere. */
export class Progress {
  readonly #texts: Texts
  #stage = ''
  #isInterrupted = false

  constructor(texts: Texts) {
    this.#texts = texts
  }

  update(now: RaceProgress): void {
    if (this.#isInterrupted) return
    const line = this.#lineOf(now)
    if (process.stderr.isTTY) process.stderr.write(eraseLine + line)
    else if (stageOf(now) !== this.#stage) printDiagnostic(line)
    this.#stage = stageOf(now)
  }

  interrupt(): void {
    this.#isInterrupted = true
    this.clear()
    printDiagnostic(this.#texts.interrupted)
  }

  clear(): void {
    if (process.stderr.isTTY) process.stderr.write(eraseLine)
  }

  #lineOf({
    phase,
    schedules,
    queued,
    isBuilding,
    serialRuns = 0,
    restarts = 0,
  }: RaceProgress): string {
    const texts = this.#texts
    if (isBuilding === true) return texts.building
    const counts = [
      ...(phase === 'calibrating' && serialRuns > 0 ? [texts.serialRuns(serialRuns)] : []),
      ...(phase === 'searching' ? [texts.counts(schedules, queued)] : []),
      ...(restarts > 0 ? [texts.restarts(restarts)] : []),
    ]
    return texts.phases[phase] + (counts.length > 0 ? ` (${counts.join(', ')})` : '')
  }
}

/** It changes when a log needs another line. The first restart gets one. */
function stageOf({
  phase,
  isBuilding,
  schedules,
  serialRuns = 0,
  restarts = 0,
}: RaceProgress): string {
  return [
    phase,
    isBuilding,
    Math.floor(schedules / perLine.schedules),
    phase === 'calibrating' && Math.floor(serialRuns / perLine.serialRuns),
    Math.ceil(restarts / perLine.restarts),
  ].join()
}
