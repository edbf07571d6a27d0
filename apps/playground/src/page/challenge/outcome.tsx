import {
  type ChallengeCard,
  coverageText,
  noteSentences,
  type Progress,
  type Report,
  repeatFlagsOf,
  sayNote,
} from '@lockstep/grader/internal'
import { Speaker } from '@lockstep/sim'
import { For, Index, type JSX, Show } from 'solid-js'
import { challengeTexts } from '../app/challenge-texts.ts'
import { language, translate } from '../texts.ts'
import type { Attempt } from './attempts.ts'
import { NodeStates } from './node-states.tsx'
import { fileNameOf } from './source.ts'
import { Timeline } from './timeline.tsx'
import { wordsOf } from '../app/challenge-words.ts'

/** One cell for each stored scenario and each seed. The run that failed is red. */
export function ProgressStrip(props: {
  progress: readonly Progress[]
  report: Report | undefined
}): JSX.Element {
  const cells = (stage: Progress['stage']): readonly string[] => {
    const { done = 0, of = 0 } = props.progress.find((one) => one.stage === stage) ?? {}
    const { report } = props
    const isFailed =
      report?.verdict !== undefined &&
      report.isFoundBySearch !== true &&
      report.isGenerated !== true &&
      report.tried.extended === undefined &&
      (stage === 'seeds') === (report.found !== undefined)
    return Array.from({ length: Math.min(of, 200) }, (_, at) => {
      if (isFailed && at === done - 1) return 'failed'
      return at < done ? 'done' : 'open'
    })
  }
  return (
    <div class="runs" aria-hidden="true">
      <For each={['scenarios', 'seeds'] as const}>
        {(stage) => (
          <span data-stage={stage}>
            <Index each={cells(stage)}>{(cell) => <i data-is={cell()} />}</Index>
          </span>
        )}
      </For>
    </div>
  )
}

/** Displays a grading report. */
export function Outcome(props: {
  card: ChallengeCard
  attempt: Attempt
  isStale: boolean
}): JSX.Element {
  const report = (): Report => props.attempt.report
  const goal = (): string | undefined => {
    const { goal: id = '' } = report()
    return props.card.goals.some((one) => one.id === id) ? wordsOf(props.card).goals[id] : undefined
  }
  const note = (): string | undefined => {
    const { fact, line } = report().note ?? {}
    return fact && challengeTexts.note(sayNote(fact, language()), line)
  }
  const why = (): string | undefined => report().why?.[language()] ?? report().why?.en
  return (
    <div class="graded" data-testid="graded" data-result={report().result}>
      <h2>{challengeTexts.results[report().result]}</h2>
      <Show when={report().result === 'passed'}>
        <p>{challengeTexts.noViolation}</p>
      </Show>
      <Show when={goal()}>{(line) => <p>{challengeTexts.missed(line())}</p>}</Show>
      <Show when={verdictOf(report())}>{(line) => <p>{challengeTexts.stop(line())}</p>}</Show>
      {/* The editor shows a note that has a line, for as long as the code is the same. */}
      <p classList={{ 'sr-only': report().note?.line !== undefined && !props.isStale }}>{note()}</p>
      <Show when={why()}>{(line) => <p class="why">{challengeTexts.stop(line())}</p>}</Show>
      <p class="hint">
        {originOf(report())} {props.attempt.isPictureLost === true && challengeTexts.noPicture}{' '}
        {props.isStale && challengeTexts.stale}
      </p>
      <Show when={report().tried.extended}>
        {(extended) => (
          <p class="hint" data-testid="coverage">
            {challengeTexts.stop(coverageText(extended(), language()))} {challengeTexts.repeat}{' '}
            <code>{`lockstep challenge ${props.card.id} ${fileNameOf(props.card)} ${repeatFlagsOf(report())}`}</code>
          </p>
        )}
      </Show>
      <Timeline report={report()} />
      <NodeStates state={report().state} />
      <Show when={report().output.length > 0}>
        <details>
          <summary>{challengeTexts.output}</summary>
          <pre>{report().output.join('\n')}</pre>
        </details>
      </Show>
    </div>
  )
}

function verdictOf({ verdict, recording }: Report): string | undefined {
  if (verdict === undefined) return undefined
  if (verdict.fact === undefined || recording === undefined) return translate(verdict.text)
  const { names, sentences } = recording.speech
  const known = { ...noteSentences[language()], ...sentences[language()] }
  if ('text' in verdict.fact && !(verdict.fact.say in known)) return translate(verdict.text)
  const options = { language: language(), sentences: known, names: new Map(names) }
  return new Speaker(options).say(verdict.fact)
}

function originOf(report: Report): string {
  const { result, tried, found, recording, verdict, isFoundBySearch, isGenerated } = report
  if (result === 'passed') {
    return (
      challengeTexts.tried(tried) + (tried.states === 0 ? ` ${challengeTexts.notSearched}` : '')
    )
  }
  if (tried.extended !== undefined) return challengeTexts.byExtended
  if (isFoundBySearch === true) return challengeTexts.bySearch
  if (found !== undefined)
    return challengeTexts.bySeed(found.seed, found.steps, recording?.steps ?? found.steps)
  if (result === 'error') return ''
  if (isGenerated === true) return challengeTexts.byGenerated
  if (verdict !== undefined || tried.inputs === 0) return challengeTexts.byScenario
  return recording === undefined ? challengeTexts.byInput : challengeTexts.byCall
}
