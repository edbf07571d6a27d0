import type { NodeId } from '@lockstep/process'
import {
  type Accessor,
  createEffect,
  createMemo,
  createSignal,
  type JSX,
  onCleanup,
  Show,
  untrack,
} from 'solid-js'
import { useApp } from '../app/context.ts'
import { createSize, type Size, unmeasured } from '../parts/size.ts'
import type { Run } from '../run/run.ts'
import { texts } from '../texts.ts'
import { speakerOf } from '../translate-run.ts'
import { appearanceAt } from './appearance.ts'
import { dividersOf } from './dividers.ts'
import { drawnClients } from './drawn.ts'
import { groupsAt } from './groups.ts'
import { boundsIn, type Layout, layOut } from './layout.ts'
import { linksAt } from './links.ts'
import { logEndOf } from './log-end.ts'
import {
  exactMessages,
  followableMessages,
  type ShownFlight,
  type ShownMessage,
} from './messages.ts'
import { Partitions } from './partitions.tsx'
import type { RingParticipant } from './ring-node.tsx'
import { Ring } from './ring.tsx'
import type * as BoxParts from './sites/boxes.tsx'
import type { SiteLayout } from './sites/layout.ts'
import { timersAt } from './timers.ts'

interface StageProps {
  /** Leaves out all other participants. */
  readonly only?: readonly NodeId[] | undefined
  readonly subject?: readonly NodeId[] | undefined
}

/** The strip at the bottom of the Lab's stage, for its hint and its buttons. */
const labStripPx = 36
/** A composed lab with more nodes is drawn in its groups. */
const ringNodesMax = 9
const labelsMax = 12

/** The ring stands in until the code for boxes has arrived, and for good if it cannot be loaded. */
const [boxParts, setBoxParts] = createSignal<typeof BoxParts>()

/** The ring of the current run, at the cursor. */
export function Stage(props: StageProps): JSX.Element {
  const { model } = useApp()
  const [size, watch] = createSize(unmeasured)
  return (
    <div class="stage" role="group" aria-label={texts.stage.label} ref={watch}>
      <Show when={size().width > 0 && model.run()}>
        {/* `model.run` signals new rows, although the run stays the same object. */}
        {(first) => <RunRing {...props} run={model.run() ?? first()} size={size()} />}
      </Show>
    </div>
  )
}

function RunRing(props: StageProps & { run: Run; size: Size }): JSX.Element {
  const { model, view, guide } = useApp()
  const { player } = model
  const isLab = (): boolean => view.screen() === 'lab'
  // Messages and timers move with every frame. The rest changes with events, and needs fewer updates.
  const [exact, setExact] = createSignal(player.moment)
  onCleanup(model.frames.paint(() => setExact(player.moment)))
  const row = (): number => player.shown().row
  const layout = createLayout(props, row, isLab)
  const ids = createMemo(() => [...layout().nodes.keys(), ...layout().clients.keys()])
  const targets = (): readonly string[] => (view.screen() === 'lesson' ? guide.targets() : [])
  const participantOf = (id: NodeId): RingParticipant => {
    const appearance = appearanceAt(props.run, id, player.shown())
    const isDiskShown = !isLab() || (props.run.states.stalls.after(id, row()) ?? 0) > 0
    return {
      ...appearance,
      unsynced: isDiskShown ? appearance.unsynced : 0,
      log: logEndOf(props.run, id, row(), layout().cells),
      isSubject: props.subject?.includes(id) === true,
      isHighlighted: targets().includes(id),
    }
  }
  const participants = createMemo(() => new Map(ids().map((id) => [id, participantOf(id)])))
  const groups = createMemo(() => groupsAt(props.run, row(), ids()), [], { equals: isSameJson })
  const dividers = createMemo(() => dividersOf(groups(), boundsIn(layout()), props.size))
  const messages = createMemo((): readonly ShownMessage[] => {
    const all = (isLab() ? followableMessages : exactMessages)(props.run, exact())
    const drawn = all.filter(({ from, to }) => ids().includes(from) && ids().includes(to))
    return labelled(props.run, drawn, !isLab() || !player.playing())
  })
  const siteLayout = (): SiteLayout | undefined =>
    ((one) => ('boxes' in one ? one : undefined))(layout())
  return (
    <>
      <Show when={siteLayout() && boxParts()} keyed>
        {({ Boxes }) => (
          <Show when={siteLayout()}>
            {(placed) => <Boxes run={props.run} row={row()} layout={placed()} />}
          </Show>
        )}
      </Show>
      <Ring
        layout={layout()}
        width={props.size.width}
        participants={participants()}
        links={linksAt(props.run, player.shown(), ids(), groups(), targets())}
        messages={messages()}
        timers={timersAt(props.run, exact(), ids()).filter((one) => one.isOverdue || !isLab())}
        lines={dividers().flatMap(({ line }) => line ?? [])}
      />
      <Partitions dividers={dividers()} />
    </>
  )
}

/** Places the participants again only when they or the size change, so that the picture holds still. */
function createLayout(
  props: StageProps & { run: Run; size: Size },
  row: Accessor<number>,
  isLab: Accessor<boolean>,
): Accessor<Layout | SiteLayout> {
  const input = createMemo(
    () => {
      const { run, only, size } = props
      const { scenario, system } = run.header
      const nodes = only ?? run.nodesAt(row())
      const sites = scenario.sites ?? {}
      const isGrouped =
        Object.keys(sites).length > 0 || (system !== undefined && nodes.length > ringNodesMax)
      return {
        size: { width: size.width, height: size.height - (isLab() ? labStripPx : 0) },
        drawn: { nodes, clients: only ? [] : drawnClients(run, row(), isLab()) },
        hasLogs: nodes.some((id) => run.summaries.all.get(id)?.values[0]?.log !== undefined),
        sites,
        needsBoxes: only === undefined && isGrouped,
      }
    },
    undefined,
    { equals: isSameJson },
  )
  createEffect(() => {
    if (input().needsBoxes) import('./sites/boxes.tsx').then(setBoxParts, () => {})
  })
  return createMemo(() => {
    const { size, drawn, hasLogs, needsBoxes } = input()
    const parts = needsBoxes ? boxParts() : undefined
    return untrack(
      () => parts?.layOutBoxes(props.run, row(), size, drawn) ?? layOut(size, drawn, hasLogs),
    )
  })
}

/** A queue has a label. Other messages have theirs if `areNamed`, unless they are routine or many. */
function labelled(
  run: Run,
  messages: readonly ShownFlight[],
  areNamed: boolean,
): readonly ShownMessage[] {
  const notable = messages.filter(
    ({ glyph, flight }) => !glyph?.isQuiet && flight.unheldUs === undefined,
  )
  const named = areNamed && notable.length <= labelsMax ? notable : []
  return messages.map((message) => {
    const { queued, glyph, flight } = message
    if (queued !== undefined) return { ...message, label: texts.holding.waiting(queued) }
    if (!named.includes(message)) return message
    return { ...message, label: speakerOf(run).say(glyph?.label ?? flight.name) }
  })
}

function isSameJson(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}
