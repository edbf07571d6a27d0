import type { NodeId } from '@lockstep/process'
import { createMemo, For, type JSX, Show } from 'solid-js'
import type { OperationCard } from '../../../session/protocol.ts'
import { useApp } from '../../app/context.ts'
import { findingsIn } from '../../app/findings.ts'
import { texts } from '../../texts.ts'
import { words } from '../form/words.ts'
import type { Run } from '../../run/run.ts'
import { Causes } from './causes.tsx'
import { FaultsButton } from './faults-button.tsx'
import { outcomeOf } from '../../parts/outcome.ts'
import { participantName, translateFact, translateOperation } from '../../translate-run.ts'

/** One operation: its client, its time, how it ended, and the violations that involve it. */
export function OperationInspector(props: { id: number }): JSX.Element {
  const { model } = useApp()
  const operation = createMemo(() =>
    [
      ...(model.run()?.operations ?? []),
      ...findingsIn(model).flatMap((one) => one.operations),
    ].find(({ id }) => id === props.id),
  )
  return (
    <Show when={operation()} fallback={<p class="empty">{words.inspector.empty}</p>}>
      {(it) => (
        <>
          <p class="lead">
            <code>{translateOperation(model.run(), it())}</code>
          </p>
          <dl class="facts">
            <dt>{words.inspector.client}</dt>
            <dd>{participantName(model.run(), it().client)}</dd>
            <dt>{words.inspector.invoked}</dt>
            <dd>
              <TimeLink at={it().invokedAt} />
            </dd>
            <Show when={it().endedAt}>
              {(at) => (
                <>
                  <dt>{words.inspector.ended}</dt>
                  <dd>
                    <TimeLink at={at()} />
                  </dd>
                </>
              )}
            </Show>
            <dt>{words.inspector.outcome}</dt>
            <dd>{outcomeOf(it())}</dd>
          </dl>
          <Contradictions id={props.id} />
          <Causes row={rowOf(model.run(), it())} />
        </>
      )}
    </Show>
  )
}

/** The row in which an operation ended, or began if it is open. */
function rowOf(run: Run | undefined, { id, outcome }: OperationCard): number {
  const { kind, value } = run?.trace ?? { kind: [], value: [] }
  return kind.findLastIndex((one, row) => one === outcome && value[row] === id)
}

/** The violations that involve an operation, with their other operations. */
function Contradictions(props: { id: number }): JSX.Element {
  const { model } = useApp()
  const findings = createMemo(() =>
    findingsIn(model).filter(({ operations }) => operations.some(({ id }) => id === props.id)),
  )
  return (
    <For each={findings()}>
      {({ operations, ...finding }) => (
        <>
          <p class="verdict-text" data-verdict="violated">
            {translateFact(model.run(), finding)}
          </p>
          <OperationList operations={operations.filter(({ id }) => id !== props.id)} />
        </>
      )}
    </For>
  )
}

/** A client and its operations. */
export function ClientInspector(props: { id: NodeId }): JSX.Element {
  const { model } = useApp()
  const operations = createMemo(() =>
    (model.run()?.operations ?? []).filter(
      ({ client }) => model.run()?.clientOf(client) === props.id,
    ),
  )
  return (
    <>
      <p class="lead">
        <code>{props.id}</code>
      </p>
      <FaultsButton id={props.id} />
      <OperationList operations={operations()} />
    </>
  )
}

/** Operations as buttons, in the order in which they began. */
export function OperationList(props: { operations: readonly OperationCard[] }): JSX.Element {
  return (
    <ol class="operations">
      <For each={props.operations}>
        {(operation) => (
          <li>
            <OperationButton operation={operation} />
          </li>
        )}
      </For>
    </ol>
  )
}

/** An operation in a list. A click selects it, and moves the cursor to its beginning. */
function OperationButton(props: { operation: OperationCard }): JSX.Element {
  const { model } = useApp()
  return (
    <button
      type="button"
      data-outcome={props.operation.outcome}
      data-operation={props.operation.id}
      onClick={() => {
        model.player.pause()
        model.player.seek(props.operation.invokedAt)
        model.select({ kind: 'operation', id: props.operation.id })
      }}
    >
      <code>
        {participantName(model.run(), props.operation.client)}:{' '}
        {translateOperation(model.run(), props.operation)}
      </code>
      <span>{outcomeOf(props.operation)}</span>
    </button>
  )
}

/** A time that the cursor can go to. */
export function TimeLink(props: { at: number }): JSX.Element {
  const { model } = useApp()
  return (
    <button
      type="button"
      class="link"
      title={words.inspector.goTo(props.at)}
      onClick={() => {
        model.player.pause()
        model.player.seek(props.at)
      }}
    >
      {texts.time(props.at)}
    </button>
  )
}
