import { type Accessor, createMemo, For, type JSX, Match, Show, Switch } from 'solid-js'
import type { Tool } from '../app/address.ts'
import { useApp } from '../app/context.ts'
import { focusIds, openTool } from '../app/focus.ts'
import { createSetting } from '../browser-storage/settings.ts'
import { CompareTool } from './compare-tool.tsx'
import type { Comparison } from './compare/comparison.ts'
import { createSurvey } from './design/survey.ts'
import { DesignsTab } from './design/table.tsx'
import { createTrialOpener } from './design/violation-cursor.ts'
import { LiveFigures } from './figures/live-figures.tsx'
import { OverTime } from './figures/over-time.tsx'
import { figureRows, saveCsv, variationRows } from './records.ts'
import { Costs, Summary } from './figures/summary.tsx'
import { createVariation, type Variation } from './vary/variation.ts'
import { Vary } from './vary/vary.tsx'
import type { Editor } from './form/editor.ts'
import { words } from './form/words.ts'
import { codeOf, DesignCode } from './design/code.tsx'
import { Pictures } from '../pictures/pictures.tsx'
import { EventList } from '../timeline/event-list.tsx'
import { Splitter } from '../parts/splitter.tsx'
import { Timeline } from '../timeline/timeline.tsx'

interface DrawerProps {
  editor: Editor
  /** The scenario that a live run was started from. */
  source: Editor
  comparison: Comparison
  /** Whether the main figures stand beside the picture already. */
  hasCard: boolean
}

/** What Analyse opens: the instruments, one at a time. */
export function Drawer(props: DrawerProps): JSX.Element {
  const { model, view } = useApp()
  const { editor, comparison } = props
  const variation = createVariation(model)
  const isLive = createMemo(() => model.run()?.header.world === 'live')
  const offered = createMemo((): readonly Tool[] =>
    model.live.session()?.file ? ['events', 'pictures'] : toolsFor(editor, isLive()),
  )
  const tool = createMemo(() => offered().find((one) => one === view.tool()) ?? 'events')
  const [height, setHeight] = createHeight(tool, view.spaceTime)
  /** A lesson's runs are compared by their pictures, which get the room. */
  const isBrief = (): boolean =>
    tool() === 'compare' && comparison.runs().length > 1 && !comparison.isKept()
  return (
    <section
      id={focusIds.drawer}
      class="drawer"
      classList={{ brief: isBrief() }}
      hidden={view.tool() === undefined}
      aria-label={words.instruments}
      style={{ '--drawer': `${height()}px` }}
    >
      <Splitter
        label={words.instruments}
        edge="top"
        size={height()}
        min={38}
        max={640}
        resize={setHeight}
      />
      <div class="drawer-head">
        <Tabs offered={offered()} tool={tool()} />
        <Show when={!isLive() && ['time', 'figures', 'compare', 'vary'].includes(tool())}>
          <SaveButton {...props} tool={tool()} variation={variation} />
        </Show>
      </div>
      <Instrument {...props} tool={tool()} variation={variation} />
    </section>
  )
}

function Tabs(props: { offered: readonly Tool[]; tool: Tool }): JSX.Element {
  const { view } = useApp()
  return (
    <div class="tabs" role="group" aria-label={words.instruments}>
      <For each={props.offered}>
        {(own) => (
          <button
            type="button"
            data-testid={`tool-${own}`}
            aria-pressed={props.tool === own}
            onClick={() => openTool(view, own)}
          >
            {words.tools[own]}
          </button>
        )}
      </For>
    </div>
  )
}

interface InstrumentProps extends DrawerProps {
  tool: Tool
  variation: Variation
}

/** Saves what the open instrument shows. */
function SaveButton(props: InstrumentProps): JSX.Element {
  const { editor, comparison, variation } = props
  const save = (): void => {
    const study = props.tool === 'vary' ? variation.study() : undefined
    const rows = study
      ? variationRows(study)
      : figureRows(comparison.columns(), comparison.sides() ?? [], props.tool === 'time')
    saveCsv(`${editor.scenario()?.lab}-${props.tool}`, rows)
  }
  return (
    <button type="button" class="button" disabled={!comparison.isCurrent()} onClick={save}>
      {words.figures.save}
    </button>
  )
}

function Instrument(props: InstrumentProps): JSX.Element {
  const { view } = useApp()
  const { editor, comparison, variation } = props
  const isLive = (): boolean => editor.scenario() === undefined
  return (
    <div
      class="drawer-body"
      data-tool={props.tool}
      role="group"
      aria-label={words.tools[props.tool]}
      tabindex={0}
    >
      <Switch>
        <Match when={view.tool() === undefined}>{null}</Match>
        <Match when={props.tool === 'pictures'}>
          <OtherPictures editor={props.source.scenario() ? props.source : editor} />
        </Match>
        <Match when={props.tool === 'events'}>
          <Timeline />
          <Show when={!view.spaceTime()} children={<EventList />} />
        </Match>
        <Match when={isLive() && (props.tool === 'time' || props.tool === 'figures')}>
          <LiveFigures isOverTime={props.tool === 'time'} />
        </Match>
        <Match when={props.tool === 'time'}>
          <div aria-busy={!comparison.isCurrent()}>
            <OverTime columns={comparison.columns()} />
          </div>
        </Match>
        <Match when={props.tool === 'figures'}>
          <Show when={!props.hasCard} children={<Summary comparison={comparison} />} />
          <Costs columns={comparison.columns()} />
        </Match>
        <Match when={props.tool === 'compare'}>
          <CompareTool editor={editor} comparison={comparison} onSwap={() => variation.swap()} />
        </Match>
      </Switch>
      {/* These two keep what was typed, and go on running, behind another instrument. */}
      <Show when={!isLive()}>
        <div hidden={props.tool !== 'vary'}>
          <Vary editor={editor} variation={variation} sides={comparison.pair()} />
        </div>
      </Show>
      <Show when={editor.form()?.design?.short.lab} keyed>
        {(_lab) => <Designs editor={editor} isShown={view.tool() === 'designs'} />}
      </Show>
    </div>
  )
}

/** The pictures that are not on the stage, and the code behind the run. */
function OtherPictures(props: { editor: Editor }): JSX.Element {
  const { model } = useApp()
  const hasCode = createMemo(() => codeOf(props.editor).length > 0)
  const Code = (): JSX.Element => <DesignCode editor={props.editor} />
  return (
    <Show when={model.run()}>
      {(run) => <Pictures run={run()} besideStage code={hasCode() ? Code : undefined} />}
    </Show>
  )
}

function toolsFor(editor: Editor, isLive: boolean): readonly Tool[] {
  const design = editor.form()?.design
  return [
    ...(['time', 'figures', 'events', 'pictures'] as const),
    ...(isLive ? [] : (['compare', 'vary'] as const)),
    ...(design?.compared.length && design.failures.length ? (['designs'] as const) : []),
  ]
}

function Designs(props: { editor: Editor; isShown: boolean }): JSX.Element {
  const app = useApp()
  const survey = createSurvey(app.model, props.editor)
  const open = createTrialOpener(app, props.editor)
  return (
    <Show when={props.isShown}>
      <DesignsTab editor={props.editor} survey={survey} open={(trial) => void open(trial)} />
    </Show>
  )
}

/** The table of designs, the pictures and the chart of messages have a height of their own. */
function createHeight(
  tool: Accessor<Tool>,
  showsSpaceTime: Accessor<boolean>,
): ReturnType<typeof createSetting<number>> {
  const usual = createSetting('size.drawer', 292)
  const spaceTime = createSetting('size.space-time', 420)
  const pictures = createSetting('size.pictures', 340)
  const designs = createSetting('size.designs', 640)
  const own = (): typeof usual => {
    if (tool() === 'designs') return designs
    if (tool() === 'pictures') return pictures
    return tool() === 'events' && showsSpaceTime() ? spaceTime : usual
  }
  return [() => own()[0](), (size) => own()[1](size)]
}
