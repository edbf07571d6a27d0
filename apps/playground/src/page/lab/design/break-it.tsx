import { designSetting } from '@lockstep/sim/internal'
import { createEffect, createSignal, type JSX, on, onCleanup, Show } from 'solid-js'
import type { FromSession } from '../../../session/protocol.ts'
import { useApp } from '../../app/context.ts'
import type { Editor } from '../form/editor.ts'
import { SearchProgress } from '../form/search-progress.tsx'
import { createViolationCursor } from './violation-cursor.ts'
import { choiceLabel, designWords, namedDesign } from '../form/design-words.ts'
import { translate } from '../../texts.ts'

/** Searches faults that break the chosen design, and opens that run or says how many held. */
export function BreakIt(props: { editor: Editor }): JSX.Element {
  const { model } = useApp()
  const { editor } = props
  const showViolation = createViolationCursor(model)
  const [outcome, setOutcome] = createSignal<{ readonly response: FromSession | undefined }>()
  /** A result would replace a run that the user has chosen since. */
  const abandon = (): void => {
    setOutcome(undefined)
    // Without a connection there is nothing left to stop.
    if (model.searching() !== undefined) model.request({ type: 'stop-search' }).catch(() => {})
  }
  const isExtension = (): boolean => model.run()?.header.editing?.isExtension === true
  createEffect(on(editor.scenario, () => isExtension() || abandon(), { defer: true }))
  onCleanup(abandon)
  const search = async (): Promise<void> => {
    await editor.settled()
    const scenario = editor.scenario()
    if (scenario === undefined) return
    setOutcome(undefined)
    const response = await model.search({ type: 'break', scenario })
    setOutcome({ response })
    if (response?.type === 'found') showViolation()
  }
  const mistaken = () => {
    const response = outcome()?.response
    const design = namedDesign(editor, response?.type === 'found' && response.mistakeOf)
    return design?.mistake && { name: design.name, ...design.mistake }
  }
  let start!: HTMLButtonElement
  /** The failure stays chosen, so the repair meets it too. */
  const repair = (design: string): void => {
    start.focus()
    void editor.edit({ do: 'set', values: { [designSetting]: design } })
  }
  return (
    <div class="break-it">
      <SearchProgress>
        <button
          type="button"
          class="button"
          data-testid="break-it"
          ref={(element) => {
            start = element
          }}
          onClick={() => void search()}
        >
          {designWords.search.start}
        </button>
      </SearchProgress>
      <p role="status" data-testid="search-outcome">
        <Show when={mistaken()} fallback={outcome() && sentenceOn(outcome()?.response)}>
          {(mistake) => (
            <>
              {translate(mistake().text, `mistake.${mistake().name}`)}{' '}
              <button type="button" class="link" onClick={() => repair(mistake().repair)}>
                {designWords.search.repair(choiceLabel(editor, designSetting, mistake().repair))}
              </button>
            </>
          )}
        </Show>
      </p>
    </div>
  )
}

function sentenceOn(response: FromSession | undefined): string {
  const { search } = designWords
  if (response?.type === 'found') return search.found
  if (response?.type !== 'unbroken') return search.stopped
  const { held, undecided, withoutSuccess, untested } = response
  if (untested !== undefined) return search.untested(translate(untested.text, untested.say))
  const outcome = undecided === 0 ? search.held(held) : search.undecided(held, undecided)
  return withoutSuccess === 0 ? outcome : `${outcome} ${search.withoutSuccess(withoutSuccess)}`
}
