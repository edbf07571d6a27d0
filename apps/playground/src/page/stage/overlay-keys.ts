import type { Target } from './pick.ts'

/** What every button of the accessible overlay gets from it. */
export interface ButtonProps {
  tabbable: boolean
  move: (by: number) => void
  focused: () => void
  act: (target: Target, x: number, y: number) => void
}

export function openMenu(event: Event, props: ButtonProps, target: Target): void {
  const { left, bottom } = (event.currentTarget as HTMLElement).getBoundingClientRect()
  props.act(target, left, bottom)
}

export function onKeyDown(event: KeyboardEvent, props: ButtonProps, target: Target): void {
  if (event.key === 'ArrowDown') props.move(1)
  else if (event.key === 'ArrowUp') props.move(-1)
  else if (event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey))
    openMenu(event, props, target)
  else return
  event.preventDefault()
}
