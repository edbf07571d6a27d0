import type { DesignCell, DesignRow, Trial } from '@lockstep/sim'
import { cellCaveats, designSetting } from '@lockstep/sim/internal'
import { createMemo, For, Index, type JSX, onMount, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { caveatText } from '../form/figure-words.ts'
import type { Editor } from '../form/editor.ts'
import { amount, words } from '../form/words.ts'
import { texts, translate, translateMessage, translateName } from '../../texts.ts'
import { translateFact } from '../../translate-run.ts'
import { Controls } from './controls.tsx'
import type { FilledTable } from './fill.ts'
import { designsMax, isInUse, type Survey } from './survey.ts'
import { choiceLabel, designWords, failureLabel, partLabel } from '../form/design-words.ts'

interface TabProps {
  editor: Editor
  survey: Survey
  open: (trial: Trial) => void
}

/** Which failure breaks which design. It begins to fill when it is first shown. */
export function DesignsTab(props: TabProps): JSX.Element {
  const { survey } = props
  onMount(() => survey.state() === 'idle' && void survey.run())
  const notes = (): readonly string[] => {
    const problem = survey.problem()
    const count = survey.table()?.plan.designs.length ?? 0
    return [
      ...(problem === undefined ? [] : [translateMessage(problem)]),
      ...(count > designsMax ? [designWords.table.tooMany(count, designsMax)] : []),
      ...(survey.state() === 'cancelled' ? [words.vary.cancelled] : []),
      ...(survey.isOutdated() ? [designWords.table.outdated] : []),
    ]
  }
  return (
    <div class="designs" data-testid="designs" data-state={survey.state()}>
      <Controls editor={props.editor} survey={survey} />
      <div role="status">
        <For each={notes()}>{(note) => <p class="problem">{note}</p>}</For>
      </div>
      <Show when={survey.table()?.rows.length ? survey.table() : undefined}>
        {(table) => <Table {...props} table={table()} />}
      </Show>
    </div>
  )
}

function Table(props: TabProps & { table: FilledTable }): JSX.Element {
  const { editor } = props
  const plan = createMemo(() => props.table.plan)
  const parts = createMemo(() => {
    const { designs, parts: compared, names: named } = plan()
    if (named !== undefined) return { shown: [designSetting], fixed: [] }
    const names = [...new Set(designs.flatMap((design) => Object.keys(design)))]
    const isShown = (name: string): boolean =>
      compared.includes(name) || designs.some((design) => design[name] !== designs[0]?.[name])
    return { shown: names.filter(isShown), fixed: names.filter((name) => !isShown(name)) }
  })
  const fixed = (): readonly string[] =>
    parts().fixed.map((name) =>
      designWords.table.choice(
        partLabel(editor, name),
        choiceLabel(editor, name, plan().designs[0]?.[name] ?? null),
      ),
    )
  return (
    <>
      <Show when={fixed().length > 0}>
        <p>{designWords.table.fixed(fixed())}</p>
      </Show>
      <div class="designs-scroll" role="group" aria-label={designWords.table.title} tabindex="0">
        <table>
          <thead>
            <tr>
              <th scope="col">
                {parts()
                  .shown.map((name) => partLabel(editor, name))
                  .join(' · ') || words.system}
              </th>
              <th scope="col">{words.figures.verdict}</th>
              <For each={plan().failures}>
                {(name) => <th scope="col">{failureLabel(editor, name)}</th>}
              </For>
              <th scope="col">{designWords.table.latency}</th>
              <th scope="col">{designWords.table.availability}</th>
              <Show when={throughputLabel(editor)}>
                {(label) => <th scope="col">{label()}</th>}
              </Show>
              <td />
            </tr>
          </thead>
          <tbody>
            <Index each={props.table.rows}>
              {(row) => <Row {...props} row={row()} parts={parts().shown} />}
            </Index>
          </tbody>
        </table>
      </div>
      <p class="meta">{captionOf(editor)}</p>
    </>
  )
}

function throughputLabel(editor: Editor): string | undefined {
  const { throughput, short } = editor.form()?.design ?? {}
  return throughput && translate(throughput.label, `throughput.${short?.lab}`)
}

function captionOf(editor: Editor): string {
  const { timedAnswer, throughput } = editor.form()?.design ?? {}
  const { caption } = designWords.table
  const label = throughputLabel(editor)
  return caption.whole([
    caption.cells,
    timedAnswer === undefined
      ? caption.latency
      : caption.timedLatency(translate(timedAnswer, `answer.${timedAnswer}`)),
    caption.availability,
    ...(label === undefined ? [] : [caption.throughput(label)]),
    ...(throughput?.offered === undefined ? [] : [caption.offered(throughput.offered)]),
  ])
}

function Row(props: TabProps & { row: DesignRow; parts: readonly string[] }): JSX.Element {
  const { editor } = props
  const values = (): DesignRow['design'] =>
    props.row.name === undefined ? props.row.design : { [designSetting]: props.row.name }
  const title = (): string =>
    props.parts
      .filter((name) => name in values())
      .map((name) => choiceLabel(editor, name, values()[name] ?? null))
      .join(' · ')
  const isCurrent = (): boolean => isInUse(editor, values())
  const verdict = (): string =>
    props.row.is === 'waiting' && props.survey.state() !== 'running'
      ? designWords.table.incomplete
      : designWords.table.rows[props.row.is]
  return (
    <tr aria-current={isCurrent() ? 'true' : undefined}>
      <th scope="row">{title()}</th>
      <td data-safety={props.row.is}>{verdict()}</td>
      <Index each={props.row.cells}>{(cell) => <Cell cell={cell()} open={props.open} />}</Index>
      <td class="figure latency">
        {amount(props.row.p50Ms)}&nbsp;· {amount(props.row.p99Ms)}
      </td>
      <td class="figure">
        {props.row.availability === null ? '–' : `${amount(100 * props.row.availability)} %`}
      </td>
      <Show when={editor.form()?.design?.throughput}>
        <td class="figure">{amount(props.row.throughput)}</td>
      </Show>
      <td>
        <button
          type="button"
          class="button"
          title={designWords.table.adoptDesign(title())}
          aria-disabled={isCurrent()}
          onClick={() => {
            if (!isCurrent()) void editor.edit({ do: 'set', values: values() })
          }}
        >
          {isCurrent() ? designWords.table.adopted : designWords.table.adopt}
        </button>
      </td>
    </tr>
  )
}

function Cell(props: { cell: DesignCell; open: (trial: Trial) => void }): JSX.Element {
  const { model } = useApp()
  const text = ({ verdict }: Trial): string => {
    const { breaks, holds, undecided } = designWords.table
    if (verdict.is === 'violated') return breaks(translateName('checker', verdict.by))
    return verdict.is === 'holds' ? holds(props.cell.trials.length) : undecided
  }
  return (
    <td data-cell={props.cell.is}>
      <Show
        when={props.cell.shown}
        fallback={props.cell.is === 'waiting' ? '…' : designWords.table.inapplicable}
      >
        {(trial) => (
          <button
            type="button"
            title={`${texts.top.seed} ${trial().scenario.seed}: ${translateFact(model.run(), trial().verdict)}`}
            onClick={() => props.open(trial())}
          >
            {text(trial())}
            <Show when={caveatText(cellCaveats(props.cell))}>
              {(caveat) => <span class="meta">{caveat()}</span>}
            </Show>
          </button>
        )}
      </Show>
    </td>
  )
}
