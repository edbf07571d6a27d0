import { personId } from '@lockstep/sim'
import { createEffect, createMemo, createSignal, For, Index, type JSX, on, Show } from 'solid-js'
import type { OperationCard, LocalizedMessage } from '../../../session/protocol.ts'
import { useApp } from '../../app/context.ts'
import { labOf } from '../../app/lab.ts'
import { localizedError } from '../../session/session.ts'
import { translateOperation } from '../../translate-run.ts'
import { translateMessage, texts } from '../../texts.ts'
import { CommandLine } from './command-line.tsx'
import { outcomeOf } from '../../parts/outcome.ts'

const examplesShown = 3

/** A client console, in which the user types operations and sees their results. */
export function Console(): JSX.Element {
  const { model } = useApp()
  const [problem, setProblem] = createSignal<LocalizedMessage>()
  const lab = createMemo(() => labOf(model)?.name)
  createEffect(
    on([model.experiment, model.live.session, lab], () => setProblem(undefined), { defer: true }),
  )
  const examples = createMemo(() => labOf(model)?.consoleExamples ?? [])
  /** Returns whether the line was accepted. */
  const submit = async (text: string): Promise<boolean> => {
    if (text.trim() === '') return false
    const status = model.run()?.statusAt(personId, model.player.moment.row)
    // A live cluster decides by its present state, which the cursor may not show.
    if (model.live.session() === undefined && (status === 'down' || status === 'paused')) {
      setProblem({ text: texts.console.away[status] })
      return false
    }
    setProblem(undefined)
    try {
      await model.operate(text)
      return true
    } catch (error) {
      setProblem(localizedError(error))
      return false
    }
  }
  return (
    <section class="console" aria-label={texts.console.title}>
      <h2>{texts.console.title}</h2>
      <CommandLine submit={submit} example={examples()[0]} isWrong={problem() !== undefined} />
      <div class="examples">
        <For each={examples().slice(0, examplesShown)}>
          {(example) => (
            <button type="button" class="example" onClick={() => void submit(example)}>
              {example}
            </button>
          )}
        </For>
      </div>
      <Show when={problem()}>
        {(text) => (
          <p class="problem" role="alert">
            {translateMessage(text())}
          </p>
        )}
      </Show>
      <OwnOperations />
    </section>
  )
}

/** The user's operations up to the cursor, the newest one first. */
function OwnOperations(): JSX.Element {
  const { model } = useApp()
  const own = createMemo<readonly OperationCard[]>(() => {
    const live = model.live.session()
    const id = live === undefined ? personId : live.client
    return id === undefined ? [] : (model.run()?.operationsBy(id).all.toReversed() ?? [])
  })
  // A live answer is shown at once, although the picture lags a little.
  const now = (): number =>
    model.player.following() ? Number.POSITIVE_INFINITY : model.player.shown().at
  return (
    <ol class="own-operations" data-testid="console-output">
      <Index
        each={own().filter(({ invokedAt }) => invokedAt <= now())}
        fallback={<li class="meta">{texts.console.empty}</li>}
      >
        {(operation) => <OwnOperation operation={operation()} now={now()} />}
      </Index>
    </ol>
  )
}

function OwnOperation(props: { operation: OperationCard; now: number }): JSX.Element {
  const { model } = useApp()
  const shown = (): OperationCard => {
    const { label: _label, ...card } = props.operation
    if (card.endedAt !== undefined && card.endedAt <= props.now) return props.operation
    const label = card.askedLabel
    return { ...card, text: card.asked, ...(label && { label }), outcome: 'invoke' }
  }
  return (
    <li data-outcome={shown().outcome}>
      <code>{translateOperation(model.run(), shown())}</code>
      <span>{outcomeOf(shown())}</span>
    </li>
  )
}
