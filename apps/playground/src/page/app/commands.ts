import { playsRecordings } from './address.ts'
import { texts } from '../texts.ts'
import { act, currentParticipant } from './acting.ts'
import type { App } from './context.ts'
import { openConsole, openLessonSearch, openRules, openSearch } from './focus.ts'
import { bookmarkRun } from './branches.ts'
import { goToMark, goToNodeEvent, goToSentence, goToStop, goToViolation } from './navigation.ts'

/** An action bound to a shortcut or listed in the command palette. */
export interface Command {
  readonly group: keyof typeof texts.commands.groups
  readonly title: string
  /** The key as `KeyboardEvent.key` names it, after 'Shift+' or 'Mod+' (Ctrl or Cmd). */
  readonly keys: readonly string[]
  readonly run: () => void
}

export type Row = readonly [title: string, keys: readonly string[], run: () => void]

export function group(name: Command['group'], rows: readonly Row[]): readonly Command[] {
  return rows.map(([title, keys, run]) => ({ group: name, title, keys, run }))
}

const speedStep = Math.sqrt(10)

/** The current screen's keyboard shortcuts, in help order. */
export function keyCommands(app: App): readonly Command[] {
  const screen = app.view.screen()
  if (playsRecordings(screen)) return group('page', pageRows(app))
  const isTraced = app.model.traced() !== undefined
  return [
    ...(screen === 'lesson' ? group('go', stepRows(app)) : []),
    ...(screen === 'home' ? [] : playCommands(app)),
    ...(screen === 'lab' ? group('go', jumpRows(app)) : []),
    ...(screen === 'home' || isTraced ? [] : group('do', doRows(app))),
    ...group('page', pageRows(app)),
  ]
}

/** The commands that move through a run. */
export function playCommands(app: App): readonly Command[] {
  return group('play', playRows(app))
}

/** Shortcuts for the guide's steps. */
function stepRows({ guide }: App): readonly Row[] {
  return [
    [texts.commands.next, ['ArrowRight', 'n', 'Enter'], () => guide.go(guide.index() + 1)],
    [texts.commands.previous, ['ArrowLeft', 'Backspace'], () => guide.go(guide.index() - 1)],
  ]
}

function playRows({ model, view }: App): readonly Row[] {
  const { player } = model
  const labels = texts.commands
  const events: readonly Row[] = [
    [labels.back, ['ArrowLeft'], () => player.step(-1)],
    [labels.forward, ['ArrowRight'], () => player.step(1)],
  ]
  const rows: readonly Row[] = [
    [labels.toggle, [' '], () => player.toggle()],
    // In a lesson the arrows move by steps.
    ...(view.screen() === 'lesson' ? [] : events),
    [labels.start, ['Home'], () => player.seek(0)],
    [labels.end, ['End'], () => player.seek(Number.POSITIVE_INFINITY)],
    [labels.slower, ['-'], () => player.setSpeed(player.currentSpeed / speedStep)],
    [labels.faster, ['+', '='], () => player.setSpeed(player.currentSpeed * speedStep)],
  ]
  if (view.screen() !== 'lab') return rows
  return [
    ...rows,
    [labels.nodeBack, ['Shift+ArrowLeft'], () => goToNodeEvent(model, -1)],
    [labels.nodeForward, ['Shift+ArrowRight'], () => goToNodeEvent(model, 1)],
  ]
}

/** Shortcuts that jump to the events listed in the Lab's instruments. */
function jumpRows(app: App): readonly Row[] {
  const { model, view } = app
  const labels = texts.commands
  return [
    [labels.markBack, ['['], () => goToMark(model, -1)],
    [labels.markForward, [']'], () => goToMark(model, 1)],
    [labels.stopBack, [','], () => goToStop(model, -1)],
    [labels.stopForward, ['.'], () => goToStop(model, 1)],
    [labels.listForward, ['j'], () => goToSentence(app, 1)],
    [labels.listBack, ['k'], () => goToSentence(app, -1)],
    [labels.violation, ['g'], () => goToViolation(model)],
    [labels.searchEvents, ['e'], () => openSearch(view)],
  ]
}

function doRows(app: App): readonly Row[] {
  const { model, view } = app
  const labels = texts.commands
  const rows: readonly Row[] = [
    [labels.operate, ['c'], () => openConsole(view)],
    [labels.breakRule, ['b'], () => openRules(view)],
    [labels.crash, ['x'], () => crashSelected(app)],
    [labels.partition, ['p'], () => view.setDialog('partition')],
    [labels.undo, ['Mod+z'], () => void model.undo()],
    [labels.redo, ['Mod+y'], () => void model.redo()],
  ]
  return view.screen() === 'lab'
    ? [...rows, [labels.branch, ['f'], () => bookmarkRun(model)]]
    : rows
}

function pageRows({ view }: App): readonly Row[] {
  return [
    [texts.home.search, ['/'], openLessonSearch],
    [texts.commands.help, ['?'], () => view.setDialog('help')],
    [texts.commands.palette, ['Mod+k'], () => view.setDialog('palette')],
  ]
}

function crashSelected({ model }: App): void {
  const node = currentParticipant(model)
  if (node === undefined) model.notices.show(texts.do.selectFirst)
  else {
    const isDown = model.run()?.statusAt(node, model.player.moment.row) === 'down'
    act(model, isDown ? { do: 'restart', node } : { do: 'crash', node, silent: false })
  }
}
