import { createSignal, For, type JSX, onMount } from 'solid-js'
import { Portal } from 'solid-js/web'

export interface MenuItem {
  readonly title: string
  readonly run: () => void
  /** Whether a separator precedes it. */
  readonly hasSeparator?: boolean
}

/** A menu's position, heading and items. */
export interface PositionedMenu {
  readonly x: number
  readonly y: number
  /** The click that opened it, if that was not at `x` and `y`. */
  readonly openedBy?: MouseEvent
  readonly label: string
  readonly items: readonly MenuItem[]
}

const edge = 8
const doubleTap = { ms: 500, px: 30 } as const

/**
 * A menu may open under the finger, where the second tap of a double tap would choose an item. Not every browser
 * counts taps in `detail` as it does clicks, so time and place decide.
 */
function doubleTapGuard(at: PositionedMenu): (run: () => void) => (event: MouseEvent) => void {
  const { x, y } = at.openedBy ?? at
  const openedAt = Date.now()
  return (run) => (event) => {
    const { clientX, clientY } = event
    const isFirstClick = 'pointerType' in event && event.pointerType === 'mouse' && event.detail < 2
    const isNear = Math.hypot(clientX - x, clientY - y) < doubleTap.px
    if (isFirstClick || !isNear || Date.now() - openedAt >= doubleTap.ms) run()
  }
}

const arrows: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowRight: 1,
  ArrowUp: -1,
  ArrowLeft: -1,
}

/** The arrows move between the items of a menu, and Escape and Tab close it. */
export function onMenuKey(
  event: KeyboardEvent & { readonly currentTarget: HTMLElement },
  close: () => void,
): void {
  event.stopPropagation()
  const by = arrows[event.key]
  if (event.key === 'Escape' || event.key === 'Tab') close()
  else if (by === undefined) return
  else {
    const items = [...event.currentTarget.querySelectorAll<HTMLElement>('[role=menuitem]')]
    const now = items.indexOf(document.activeElement as HTMLElement)
    items.at((now + by) % items.length)?.focus()
  }
  event.preventDefault()
}

/** A menu with arrow keys. It closes after Escape, a choice, or a click elsewhere. */
export function Menu(props: { at: PositionedMenu; close: () => void }): JSX.Element {
  let list!: HTMLDivElement
  const [position, setPosition] = createSignal<JSX.CSSProperties>({ opacity: 0 })
  const before = document.activeElement
  const close = (): void => {
    props.close()
    if (before instanceof HTMLElement) before.focus({ preventScroll: true })
  }
  const unlessSecondTap = doubleTapGuard(props.at)
  onMount(() => {
    const { width, height } = list.getBoundingClientRect()
    setPosition({
      left: `${Math.max(edge, Math.min(props.at.x, innerWidth - width - edge))}px`,
      top: `${Math.max(edge, Math.min(props.at.y, innerHeight - height - edge))}px`,
    })
    list.querySelector<HTMLElement>('[role=menuitem]')?.focus({ preventScroll: true })
  })
  return (
    <Portal>
      <Backdrop close={close} onTap={unlessSecondTap(close)} />
      <div
        class="menu"
        role="menu"
        tabindex="-1"
        aria-label={props.at.label}
        style={position()}
        ref={(element) => {
          list = element
        }}
        onKeyDown={(event) => onMenuKey(event, close)}
        onContextMenu={(event) => event.preventDefault()}
      >
        <div class="menu-label">{props.at.label}</div>
        <For each={props.at.items}>
          {(item) => (
            <button
              type="button"
              role="menuitem"
              tabindex="-1"
              classList={{ apart: item.hasSeparator === true }}
              onClick={unlessSecondTap(() => {
                close()
                item.run()
              })}
            >
              {item.title}
            </button>
          )}
        </For>
      </div>
    </Portal>
  )
}

function Backdrop(props: { close: () => void; onTap: (event: MouseEvent) => void }): JSX.Element {
  const onPointerDown = (event: PointerEvent): void => {
    // A tap closes the menu with its click, which would otherwise hit whatever lies below the backdrop.
    if (event.pointerType !== 'mouse') return
    event.preventDefault()
    props.close()
  }
  return (
    <div
      class="menu-backdrop"
      onPointerDown={onPointerDown}
      on:click={(event) => props.onTap(event)}
      onContextMenu={(event) => event.preventDefault()}
    />
  )
}
