import type { GroupOutline } from '@lockstep/sim'
import { createMemo, createSignal, For, Index, type JSX, onCleanup } from 'solid-js'
import type { Point, Rect } from '../../stage/geometry.ts'
import { speakerOf } from '../../translate-run.ts'
import type { PictureInput } from '../picture-input.ts'
import { createSize } from '../size.ts'
import { ArrowView } from './arrows.tsx'
import { GroupBox } from './group-box.tsx'
import { clientsBox, gridOf, pathBetween, stackOf } from './layout.ts'
import { type Arrow, arrowsOf, begunOperations, hasEnded } from './parts.ts'
import { systemTexts } from './texts.ts'
import type { Bar } from './waterfall.ts'

interface Props {
  input: PictureInput
  groups: readonly GroupOutline[]
  /** The parts of the followed request. */
  bars: readonly Bar[]
  open: (group: string) => void
}

/** The width that a column needs, with its gap. */
const columnMinPx = 160

/** The clients and the groups as boxes, with an arrow for each call. Without room for the columns, it is a stack. */
export function Architecture(props: Props): JSX.Element {
  const [size, watchSize] = createSize()
  const [areas, watch] = createAreas()
  const grid = createMemo(() => gridOf(props.groups))
  const columns = (): number => Math.max(...Array.from(grid().values(), ({ column }) => column))
  const hasClientsAlone = (): boolean =>
    [...grid().values()].filter(({ column }) => column === 1).length === 1
  const isStack = createMemo(() => size().width < columns() * columnMinPx)
  const cells = createMemo(() => (isStack() ? stackOf(props.groups) : grid()))
  const arrows = createMemo(() => arrowsOf(props.input, props.groups))
  const placeOf = (name: string): JSX.CSSProperties => ({
    '--column': cells().get(name)?.column,
    '--row': cells().get(name)?.row,
  })
  const pathOf = (arrow: Arrow): readonly Point[] => {
    const [from, to] = [areas().get(arrow.from), areas().get(arrow.to)]
    return from && to ? pathBetween(from, to, isStack()) : []
  }
  const numbersOf = ({ to }: Arrow, index: number): readonly number[] =>
    arrows().findIndex((one) => one.to === to) === index
      ? props.bars.flatMap(({ group }, i) => (group === to ? [i + 1] : []))
      : []
  return (
    <div class="architecture" role="group" aria-label={systemTexts.architecture} ref={watchSize}>
      <div
        class="system-grid"
        classList={{ stacked: isStack() }}
        style={{ '--first': hasClientsAlone() ? '0.6fr' : '1fr', '--others': columns() - 1 }}
        ref={watch}
      >
        <svg aria-hidden="true">
          <Index each={arrows()}>
            {(arrow, i) => (
              <ArrowView arrow={arrow()} path={pathOf(arrow())} numbers={numbersOf(arrow(), i)} />
            )}
          </Index>
        </svg>
        <div class="group-box" data-group={clientsBox} style={placeOf(clientsBox)} ref={watch}>
          <Clients input={props.input} />
        </div>
        <For each={props.groups}>
          {(group) => (
            <div class="group-box" data-group={group.name} style={placeOf(group.name)} ref={watch}>
              <GroupBox input={props.input} group={group} open={() => props.open(group.name)} />
            </div>
          )}
        </For>
      </div>
      <ul class="sr-only">
        <Index each={arrows()}>{(arrow) => <li>{describe(props, arrow())}</li>}</Index>
      </ul>
    </div>
  )
}

function Clients(props: { input: PictureInput }): JSX.Element {
  const begun = createMemo(() => begunOperations(props.input))
  const ended = (): number => begun().filter((one) => hasEnded(one, props.input.moment.at)).length
  return (
    <>
      <strong>{clientsTitleOf(props.input)}</strong>
      <p class="group-note">{systemTexts.answered(ended())}</p>
      <p class="group-note">{systemTexts.waiting(begun().length - ended())}</p>
    </>
  )
}

function clientsTitleOf({ run }: PictureInput): string {
  return speakerOf(run).say(run.header.system?.clientsTitle ?? systemTexts.clients)
}

function describe({ input, groups }: Props, { from, to, cut }: Arrow): string {
  const titleOf = (name: string): string => {
    const group = groups.find((one) => one.name === name)
    return group === undefined ? clientsTitleOf(input) : speakerOf(input.run).say(group.title)
  }
  return (cut === 'none' ? systemTexts.calls : systemTexts.cut[cut])(titleOf(from), titleOf(to))
}

/** The areas of the boxes within their grid, and the `ref` for both. One box's new size can move all others. */
function createAreas(): [() => ReadonlyMap<string, Rect>, (element: HTMLElement) => void] {
  const [areas, setAreas] = createSignal<ReadonlyMap<string, Rect>>(new Map())
  const watched = new Set<HTMLElement>()
  const sizes = new ResizeObserver(() => {
    const measured = new Map<string, Rect>()
    for (const { dataset, offsetLeft: x, offsetTop: y, offsetWidth, offsetHeight } of watched) {
      const { group } = dataset
      if (group !== undefined)
        measured.set(group, { x, y, width: offsetWidth, height: offsetHeight })
    }
    setAreas(measured)
  })
  onCleanup(() => sizes.disconnect())
  const watch = (element: HTMLElement): void => {
    watched.add(element)
    sizes.observe(element)
    onCleanup(() => {
      watched.delete(element)
      sizes.unobserve(element)
    })
  }
  return [areas, watch]
}
