import { createMemo, type JSX, on } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { findingsIn } from '../../app/findings.ts'
import { language, texts, translations } from '../../texts.ts'
import { speakerOf, translateFact } from '../../translate-run.ts'
import { Narrator } from './narrator.ts'
import { kindOf, situationAt } from './situation.ts'

/** What the last action did, as of the cursor. */
export function Sentence(): JSX.Element {
  const { model } = useApp()
  const { shown } = model.player
  const header = createMemo(() => model.run()?.header)
  const findings = createMemo(() => findingsIn(model))
  const narrator = createMemo(() => {
    const current = header()
    return current && new Narrator(current, translations())
  })
  const situation = createMemo(() => {
    const run = model.run()
    return run && situationAt(run, shown(), findings())
  })
  const text = createMemo((): string => {
    const traced = model.traced()
    if (traced !== undefined)
      return shown().row < 0 ? texts.lesson.nothingYet : traced.textAt(shown().row)
    const [run, now, teller] = [model.run(), situation(), narrator()]
    if (run === undefined || now === undefined || teller === undefined) return ''
    const { violation } = now
    if (violation === undefined) return teller.tell(now, language())
    const judged = model.recording.judged()
    const cause = violation.text === judged?.verdict.text ? judged.cause : undefined
    return teller.tellViolation(
      [violation.text, translateFact(run, violation)],
      cause && [cause.text, speakerOf(run).say(cause)],
      language(),
    )
  })
  const leader = () => {
    const leadership = situation()?.leadership
    return leadership?.is === 'led' ? leadership.leader : undefined
  }
  const kind = () => {
    const now = situation()
    return now && kindOf(now)
  }
  // A screen reader hears the sentence when more than a running wait has changed.
  const gist = createMemo(() => text().replaceAll(/\d+ (?:s\b|秒)/g, ''))
  const announced = createMemo(on(gist, text))
  return (
    <>
      <p class="sentence" data-testid="sentence" data-is={kind()} data-leader={leader()}>
        {text()}
      </p>
      <span class="visually-hidden" role="status">
        {announced()}
      </span>
    </>
  )
}
