import type { Tool } from './address.ts'
import type { View } from './view.ts'

/** Elements that commands focus, or scroll into view. */
export const focusIds = {
  console: 'client-console',
  search: 'event-search',
  lessons: 'lesson-search',
  rules: 'rules-to-break',
  inspector: 'inspector',
  stage: 'stage',
  drawer: 'drawer',
} as const

/** Scrolls a part of the Lab's results into view. In a narrow window the form covers them. */
function openResults(view: View, id: string): void {
  view.setScreen('lab')
  if (!view.isWide()) view.setSetupOpen(false)
  requestAnimationFrame(() => document.getElementById(id)?.scrollIntoView({ block: 'nearest' }))
}

export function openStage(view: View): void {
  openResults(view, focusIds.stage)
}

export function openInspector(view: View): void {
  openResults(view, focusIds.inspector)
}

export function openTool(view: View, tool: Tool): void {
  view.setTool(tool)
  openResults(view, focusIds.drawer)
}

/** Moves the focus to the user's client. */
export function openConsole(view: View): void {
  openStage(view)
  focus(focusIds.console)
}

/** Opens the filter of the event list, and moves the focus there. */
export function openSearch(view: View): void {
  view.setSpaceTime(false)
  openTool(view, 'events')
  focus(focusIds.search)
}

/** Opens the chart of messages and operations. */
export function openSpaceTime(view: View): void {
  view.setSpaceTime(true)
  openTool(view, 'events')
}

/** Moves the focus to the search for lessons. */
export function openLessonSearch(): void {
  document.getElementById(focusIds.lessons)?.focus()
}

/** Opens the search for safety rules, and moves the focus there. */
export function openRules(view: View): void {
  view.setScreen('lab')
  view.setSetupOpen(true)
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
