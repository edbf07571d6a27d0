import type { View } from './view.ts'

/** Elements that commands give the keyboard focus to. */
export const focusIds = {
  console: 'client-console',
  search: 'event-search',
  lessons: 'lesson-search',
  rules: 'rules-to-break',
} as const

/** Opens the workbench's inspector panel. */
export function openInspector(view: View): void {
  view.setScreen('workbench')
  view.setSideOpen(true)
}

/** Opens the client console in the workbench, and moves the focus there. */
export function openConsole(view: View): void {
  openInspector(view)
  focus(focusIds.console)
}

/** Opens the filter of the event list, and moves the focus there. */
export function openSearch(view: View): void {
  view.setSideOpen(true)
  focus(focusIds.search)
}

/** Moves the focus to the search for lessons. */
export function openLessonSearch(): void {
  document.getElementById(focusIds.lessons)?.focus()
}

/** Opens the search for safety rules in the workbench, and moves the focus there. */
export function openRules(view: View): void {
  view.setScreen('workbench')
  view.setRailOpen(true)
  focus(focusIds.rules)
}

function focus(id: string): void {
  requestAnimationFrame(() => {
    const element = document.getElementById(id)
    // Elements in a collapsed section cannot take focus.
    element?.closest('details')?.setAttribute('open', '')
    element?.focus()
  })
}
