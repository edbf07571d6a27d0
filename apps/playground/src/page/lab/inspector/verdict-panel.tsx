import type { Verdict } from '@lockstep/process'
import { createMemo, For, type JSX, Show } from 'solid-js'
import type { OperationCard } from '../../../session/protocol.ts'
import { useApp } from '../../app/context.ts'
import { findingsIn } from '../../app/findings.ts'
import { flawsOf } from '../../app/lab.ts'
import { goToViolation, showEvidence } from '../../app/navigation.ts'
import { translate, translateName, texts } from '../../texts.ts'
import { unjudgedIn } from '../../app/unjudged.ts'
import { basisOf, caveatsOf } from '../caveats.ts'
import type { Editor } from '../form/editor.ts'
import { EndFaults } from '../form/fault-list.tsx'
import { figureSentence } from '../form/figure-words.ts'
import { Adjustments } from '../live/adjustments.tsx'
import { Conclusion } from '../live/conclusion.tsx'
import { liveVerdictTexts } from '../live/verdict-texts.ts'
import { VerdictGaps } from './verdict-gaps.tsx'
import { OperationList } from './operation-inspector.tsx'
import { translateFact } from '../../translate-run.ts'

/** The cause of a violation, the verdicts of all checkers, and the operations that prove them. */
export function VerdictPanel(props: { editor: Editor }): JSX.Element {
  const { model } = useApp()
  const { editor } = props
  const cause = (): string | undefined => {
    const fact = editor.isCurrent() ? editor.figures()?.figures.cause : undefined
    return fact && figureSentence(model.run(), { say: 'figures.because', cause: fact })
  }
  const judged = model.recording.judged
  const others = createMemo<readonly Verdict[]>(() =>
    (judged()?.verdicts ?? []).filter(({ text }) => text !== judged()?.verdict.text),
  )
  return (
    <div class="verdict-panel">
      <ActiveFlaws />
      <Show when={cause()}>
        <p class="verdict-text main" data-testid="cause">
          {cause()}
        </p>
      </Show>
      <Show when={judged()} fallback={<p class="empty">{texts.verdict.running}</p>}>
        {(current) => (
          <>
            <VerdictText verdict={current().verdict} main={cause() === undefined} />
            <Show
              when={current().live}
              fallback={
                <Simulated editor={editor} is={current().verdict.is} steps={current().steps} />
              }
            >
              {(live) => (
                <>
                  <p class="meta">{liveVerdictTexts.examined(live().operations)}</p>
                  <Conclusion live={live()} />
                  <Show when={live().stage === 'final' && current().verdict.is === 'holds'}>
                    <MissedViolation />
                  </Show>
                </>
              )}
            </Show>
            <Show when={current().verdict.is === 'violated'}>
              <ViolationButtons />
            </Show>
            <Evidence />
            <Show when={others().length > 0}>
              <h3>{texts.verdict.looked}</h3>
              <ul class="verdicts">
                <For each={others()}>
                  {(verdict) => (
                    <li>
                      <VerdictText verdict={verdict} />
                    </li>
                  )}
                </For>
              </ul>
            </Show>
            <Show when={current().live}>{(live) => <VerdictGaps live={live()} />}</Show>
            <Adjustments message={model.live.session()?.latest('adjustments')} />
          </>
        )}
      </Show>
    </div>
  )
}

/** What the verdict of a simulated run rests on, and what it leaves open. */
function Simulated(props: { editor: Editor; is: Verdict['is']; steps: number }): JSX.Element {
  const { model } = useApp()
  const { editor } = props
  return (
    <>
      <p class="meta">{texts.verdict.examined(model.run()?.operations.length ?? 0, props.steps)}</p>
      <Expectation is={props.is} />
      <For each={[...unjudgedIn(model), ...caveatsOf(editor), basisOf(model, editor)]}>
        {(note) => <p class="meta">{note}</p>}
      </For>
      <Show when={props.is === 'unknown'}>
        <EndFaults editor={editor} />
      </Show>
    </>
  )
}

/** The ways to a violation's moment, which a long live run may have left behind. */
function ViolationButtons(): JSX.Element {
  const app = useApp()
  const { model } = app
  return (
    <Show
      when={findingsIn(model).some(({ isForgotten }) => !isForgotten)}
      fallback={<p class="meta">{liveVerdictTexts.forgotten}</p>}
    >
      <div class="row wrap verdict-actions">
        <button
          type="button"
          class="button primary"
          data-testid="show-evidence"
          onClick={() => showEvidence(app)}
        >
          {texts.verdict.showEvidence}
        </button>
        <button type="button" class="button" onClick={() => goToViolation(model)}>
          {texts.verdict.toViolation}
        </button>
      </div>
    </Show>
  )
}

/** The rules that the run breaks on purpose. */
function ActiveFlaws(): JSX.Element {
  const { model } = useApp()
  return (
    <For each={flawsOf(model)}>
      {({ name, text }) => (
        <p class="purpose" data-testid="purpose">
          {texts.verdict.onPurpose(translate(text, `flaw.${name}`))}
        </p>
      )}
    </For>
  )
}

/** The operations of all violations. */
function Evidence(): JSX.Element {
  const { model } = useApp()
  // Each check of a live run brings new cards. The old ones stay, so that their buttons keep the focus.
  const operations = createMemo<readonly OperationCard[]>(
    () => {
      const all = findingsIn(model).flatMap((finding) => finding.operations)
      return [...new Map(all.map((card) => [card.id, card])).values()]
    },
    [],
    { equals: (a, b) => JSON.stringify(a) === JSON.stringify(b) },
  )
  return (
    <Show when={operations().length > 0}>
      <h3>{texts.verdict.evidence}</h3>
      <OperationList operations={operations()} />
    </Show>
  )
}

function VerdictText(props: { verdict: Verdict; main?: boolean }): JSX.Element {
  const { model } = useApp()
  return (
    <p
      class="verdict-text"
      classList={{ main: props.main === true }}
      data-verdict={props.verdict.is}
    >
      {translateFact(model.run(), props.verdict)}
      <Show
        when={
          props.verdict.is !== 'holds' && props.verdict.by !== 'nobody' ? props.verdict : undefined
        }
      >
        {(broken) => (
          <span class="meta">{texts.verdict.by(translateName('checker', broken().by))}</span>
        )}
      </Show>
    </p>
  )
}

/** Whether the run ended as the experiment expects. If a rule is broken on purpose, a violation needs no comment. */
function Expectation(props: { is: Verdict['is'] }): JSX.Element {
  const { model } = useApp()
  const text = (): string | undefined => {
    const expect = model.experiment()?.expect.is
    if (flawsOf(model).length > 0 && props.is !== 'unknown')
      return props.is === 'holds' ? texts.verdict.unnoticed : undefined
    if (expect === undefined) return undefined
    if (expect === props.is) return texts.verdict.expected
    return texts.verdict.unexpected(texts.verdict[expect].toLowerCase())
  }
  return <Show when={text()}>{(current) => <p class="meta">{current()}</p>}</Show>
}

/** Says that a live run holds although its lesson, or its broken rule, should end in a violation. */
function MissedViolation(): JSX.Element {
  const { model } = useApp()
  const text = (): string | undefined => {
    const id = model.live.session()?.latest('attached')?.experiment
    const { is, by } = model.catalogue()?.experiments.find((card) => card.id === id)?.expect ?? {}
    if (is !== 'violated') return flawsOf(model).length > 0 ? texts.verdict.unnoticed : undefined
    return liveVerdictTexts.missed(by && translateName('checker', by))
  }
  return (
    <Show when={text()}>
      {(current) => (
        <p class="purpose" data-testid="missed">
          {current()}
        </p>
      )}
    </Show>
  )
}
