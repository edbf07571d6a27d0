import type { Verdict } from '@lockstep/process'
import type { Figures, OperationFigures, Outage, Scenario } from '@lockstep/sim'
import { worstFailover } from '@lockstep/sim/internal'
import { For, Index, type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { openInspector } from '../app/focus.ts'
import { texts } from '../texts.ts'
import { translateFact } from '../translate-run.ts'
import type { Editor } from '../form/editor.ts'
import { EndFaults } from '../form/fault-list.tsx'
import { amount, milliseconds, words } from '../form/words.ts'
import type { Column } from './column.ts'
import { Answers, Splits } from './explanation.tsx'
import { hasNoSuccess } from '../form/figure-words.ts'

/** From this one-way delay on, a few round trips exceed the shorter timeouts of the labs. */
const farMs = 20

/** The main figures of one or two runs, and the verdict. */
export function Summary(props: { editor: Editor; columns: readonly Column[] }): JSX.Element {
  // The end of the card may be out of view, and a run that does not hold must not be.
  const isUrgent = (): boolean => (props.columns.at(-1)?.verdict?.is ?? 'holds') !== 'holds'
  return (
    <section
      class="summary"
      aria-busy={!props.editor.isCurrent()}
      aria-label={words.figures.tabs.summary}
      tabindex={0}
      data-testid="figures"
    >
      <Answers columns={props.columns} />
      <Show when={isUrgent()} children={<Reasons editor={props.editor} />} />
      <Splits columns={props.columns} />
      <FigureTable columns={props.columns} head={<Head columns={props.columns} />} />
      <Show when={!isUrgent()} children={<Reasons editor={props.editor} />} />
    </section>
  )
}

/** A row of the main figures. One with `isShown` is left out unless some run has it. */
interface FigureRow {
  readonly id: string
  readonly label: string
  readonly cell: (figures: Figures) => JSX.Element
  readonly isShown?: (figures: Figures) => boolean
}

/** The main figures of one or two runs. */
export function FigureTable(props: {
  columns: readonly Column[]
  head?: JSX.Element
}): JSX.Element {
  const rows = (): readonly FigureRow[] => {
    const all = props.columns.map(({ figures }) => figures)
    const names = new Set(all.flatMap(({ operations }) => Object.keys(operations)))
    return rowsFor([...names]).filter(({ isShown }) => isShown === undefined || all.some(isShown))
  }
  return (
    <table>
      {props.head}
      <tbody>
        <Index each={rows()}>
          {(row) => (
            <tr data-figure={row().id}>
              <th scope="row">{row().label}</th>
              <Index each={props.columns}>
                {(column) => <td>{row().cell(column().figures)}</td>}
              </Index>
            </tr>
          )}
        </Index>
      </tbody>
    </table>
  )
}

function rowsFor(operationNames: readonly string[]): readonly FigureRow[] {
  const labels = words.figures
  return [
    {
      id: 'answered',
      label: labels.answered,
      cell: ({ total }) => labels.outOf(total.answered, total.count),
    },
    {
      id: 'failed',
      label: `${labels.failed} · ${labels.unanswered}`,
      cell: ({ total }) => `${amount(total.failed)} · ${amount(total.unanswered)}`,
      isShown: ({ total }) => total.answered < total.count,
    },
    {
      id: 'late',
      label: labels.late,
      cell: (one) => amount(one.lateAnswers),
      isShown: hasLateAnswers,
    },
    ...operationNames.map((name) => ({
      id: name,
      label: labels.latency(name),
      cell: ({ operations }: Figures) => <Latency of={operations[name]} />,
    })),
    {
      id: 'pool',
      label: labels.latency(labels.pool),
      cell: ({ pool }) => `${amount(pool?.p50Ms)} · ${milliseconds(pool?.p99Ms)}`,
      isShown: ({ pool }) => pool !== undefined,
    },
    {
      id: 'throughput',
      label: labels.answersPerSecond,
      cell: (one) => amount(one.answersPerSecond),
    },
    { id: 'outage', label: labels.longestOutage, cell: (one) => lastingText(one.longestOutage) },
    {
      id: 'leaderless',
      label: labels.leaderless,
      cell: ({ failovers }) => lastingText(worstFailover(failovers)?.leaderless),
      isShown: ({ failovers = [] }) => failovers.length > 0,
    },
    {
      id: 'leaders',
      label: labels.leaderChanges,
      cell: (one) => amount(one.leaderChanges),
      isShown: ({ leaderChanges }) => leaderChanges !== null,
    },
    { id: 'messages', label: labels.messages, cell: (one) => amount(one.messages.perOperation) },
    { id: 'syncs', label: labels.syncs, cell: (one) => amount(one.syncs.perOperation) },
  ]
}

function Head(props: { columns: readonly Column[] }): JSX.Element {
  const { model } = useApp()
  const reasonOf = ({ verdict }: Column): string | undefined =>
    verdict && translateFact(model.run(), verdict)
  return (
    <thead>
      <tr>
        <th scope="col">{props.columns.length > 1 ? '' : words.figures.title}</th>
        <Index each={props.columns}>
          {(column) => (
            <th scope="col">
              <span class="run-title">{props.columns.length > 1 ? column().title : ''}</span>
              <span data-verdict={column().verdict?.is ?? 'none'} title={reasonOf(column())}>
                {texts.verdict[column().verdict?.is ?? 'running']}
              </span>
              <Show when={hasNoSuccess(column().figures)}>
                <span class="meta run-title">{words.figures.noSuccess}</span>
              </Show>
            </th>
          )}
        </Index>
      </tr>
    </thead>
  )
}

/** A percentile names the operations that it leaves out. */
function Latency(props: { of: OperationFigures | undefined }): JSX.Element {
  return (
    <Show when={props.of} fallback="–">
      {(of) => (
        <>
          {amount(of().p50Ms)} · {milliseconds(of().p99Ms)}
          <Show when={of().count - of().answered}>
            {(n) => <span class="meta">{words.figures.leftOut(n())}</span>}
          </Show>
        </>
      )}
    </Show>
  )
}

/** The operations that were in flight when the load ended are too few to matter. */
function hasLateAnswers({ lateAnswers, total }: Figures): boolean {
  return lateAnswers > 0.02 * total.answered
}

/** Whether a run without a fault fails much, which timeouts that are too short for its network often cause. */
function failsByItself(
  { total, faults, pool }: Figures,
  { links = [] }: Scenario,
  delayMs: number,
): boolean {
  const isFar = Math.max(delayMs, ...links.map((link) => link.delayMs)) >= farMs
  return (
    isFar && faults.length === 0 && pool?.isLimiting !== true && total.answered < 0.9 * total.count
  )
}

function lastingText(outage: Outage | null | undefined): string {
  const time = milliseconds(outage?.ms)
  return outage?.hasEnded === false ? words.figures.atLeast(time) : time
}

/** The verdict of the current run in a sentence, and what it leaves out. */
function Reasons(props: { editor: Editor }): JSX.Element {
  const { model, view } = useApp()
  const verdicts = (): readonly Verdict[] => {
    const { verdict, verdicts: all = [] } = model.recording.judged() ?? {}
    const partial = all.filter(({ fact }) => fact?.say.endsWith('-safety-only'))
    return verdict === undefined
      ? []
      : [verdict, ...partial.filter(({ text }) => text !== verdict.text)]
  }
  const hasShortTimeouts = (): boolean => {
    const { editor } = props
    const [figures, scenario] = [editor.figures()?.figures, editor.scenario()]
    const delayMs = Number(editor.setting('net.delayMinMs')?.value)
    return (
      figures !== undefined && scenario !== undefined && failsByItself(figures, scenario, delayMs)
    )
  }
  return (
    <div class="reasons" data-testid="reasons">
      <For each={verdicts()}>
        {(verdict) => (
          <p class="meta" data-is={verdict.is}>
            {translateFact(model.run(), verdict)}
          </p>
        )}
      </For>
      <Show when={hasShortTimeouts()}>
        <p class="meta">{words.figures.timeouts}</p>
      </Show>
      <div class="row wrap">
        <Show when={verdicts()[0]?.is === 'violated'}>
          <button type="button" class="button" onClick={() => openInspector(view)}>
            {words.figures.why}
          </button>
        </Show>
        <Show when={verdicts()[0]?.is === 'unknown'}>
          <EndFaults editor={props.editor} />
        </Show>
      </div>
    </div>
  )
}

/** The messages of one or two runs, by type. */
export function Costs(props: { columns: readonly Column[] }): JSX.Element {
  const types = (): string[] => [
    ...new Set(props.columns.flatMap(({ figures }) => Object.keys(figures.messages.types))),
  ]
  const prefix = ({ title }: Column): string => (props.columns.length > 1 ? `${title}: ` : '')
  return (
    <table class="figure-table costs">
      <thead>
        <tr>
          <th scope="col">{words.figures.type}</th>
          <For each={props.columns}>
            {(column) => (
              <>
                <th scope="col">{prefix(column) + words.figures.sent}</th>
                <th scope="col">{prefix(column) + words.figures.perAnswer}</th>
              </>
            )}
          </For>
        </tr>
      </thead>
      <tbody>
        <For each={types()}>
          {(type) => (
            <tr>
              <th scope="row">{type}</th>
              <For each={props.columns}>
                {({ figures: { messages } }) => (
                  <>
                    <td>{amount(messages.types[type]?.count)}</td>
                    <td>{amount(messages.types[type]?.perOperation)}</td>
                  </>
                )}
              </For>
            </tr>
          )}
        </For>
      </tbody>
    </table>
  )
}
