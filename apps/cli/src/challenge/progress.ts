import { type Budget, type Progress, type Report, sayNote } from '@lockstep/grader'
import type { Fact } from '@lockstep/process'
import { printDiagnostic } from '../terminal/output.ts'
import { type ProgressBar, progressBar } from '../terminal/progress-bar.ts'

/** Runs a grading, and tells on stderr what is known before its report. */
export async function withProgress(
  { timeMs }: Budget,
  lang: 'en' | 'zh',
  grade: (onProgress: (progress: Progress) => void) => Promise<Report>,
): Promise<Report> {
  const seen = new Set<Progress['stage']>()
  let bar: ProgressBar | undefined
  const announce = (fact: Fact): void => {
    bar?.stop()
    bar = undefined
    printDiagnostic(sayNote(fact, lang))
  }
  const begin = (stage: Progress['stage']): void => {
    seen.add(stage)
    if (stage === 'shrinking') announce({ say: 'violation-found' })
    if (stage !== 'extended') return
    announce(
      timeMs === undefined
        ? { say: 'search-goes-on' }
        : { say: 'search-for-seconds', seconds: timeMs / 1_000 },
    )
    bar = progressBar('search', 100)
  }
  const onExit = (): void => announce({ say: 'cancelled' })
  // The command ends by `exit` after a signal, which skips `finally`.
  process.on('exit', onExit)
  try {
    return await grade(({ stage, done, of }) => {
      if (!seen.has(stage)) begin(stage)
      if (stage === 'extended') bar?.update(Math.floor((100 * done) / of))
    })
  } finally {
    process.off('exit', onExit)
    bar?.stop()
  }
}
