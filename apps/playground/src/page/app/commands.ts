import { playsRecordings } from './address.ts'
import { texts } from '../texts.ts'
import type { App } from './context.ts'
import type { Model } from './model.ts'
import { crashOrRestart, nodeActions } from './actions.ts'
import { openConsole, openLessonSearch, openRules, openSearch } from './focus.ts'
import { keepBranch } from './branches.ts'
import { joiningNode, memberActions } from './members.ts'
import { copyLink } from './history.ts'
import { newSeed, openExperiment, titleOf } from './scenarios.ts'
import { goToMark, goToNodeEvent, goToSentence, goToStop, goToViolation } from './walks.ts'

/** Something that a key or the palette does. */
export interface Command {
  readonly group: keyof typeof texts.commands.groups
  readonly title: string
  /** The key as `KeyboardEvent.key` names it, after 'Shift+' or 'Mod+' (Ctrl or Cmd). */
  readonly keys: readonly string[]
  readonly run: () => void
}

type Row = readonly [title: string, keys: readonly string[], run: () => void]

function group(name: Command['group'], rows: readonly Row[]): readonly Command[] {
  return rows.map(([title, keys, run]) => ({ group: name, title, keys, run }))
}

const speedStep = Math.sqrt(10)

/** The commands that have a key on the present face of the page, in the order of the help. */
export function keyCommands(app: App): readonly Command[] {
  const face = app.view.face()
  if (playsRecordings(face)) return group('page', pageRows(app))
  const isTraced = app.model.traced() !== undefined
  return [
    ...(face === 'lesson' ? group('go', stepRows(app)) : []),
    ...(face === 'home' ? [] : playCommands(app)),
    ...(face === 'workbench' ? group('go', placeRows(app)) : []),
    ...(face === 'home' || face === 'compare' || isTraced ? [] : group('do', doRows(app))),
    ...group('page', pageRows(app)),
  ]
}

/** The commands that move through a run. */
export function playCommands(app: App): readonly Command[] {
  return group('play', playRows(app))
}

/** The way through a guide. */
function stepRows({ guide }: App): readonly Row[] {
  return [
    [texts.commands.next, ['n', 'Enter'], () => guide.go(guide.index() + 1)],
    [texts.commands.previous, ['Backspace'], () => guide.go(guide.index() - 1)],
  ]
}

function playRows({ model, view }: App): readonly Row[] {
  const { player } = model
  const say = texts.commands
  const rows: readonly Row[] = [
    [say.toggle, [' '], () => player.toggle()],
    [say.back, ['ArrowLeft'], () => player.step(-1)],
    [say.forward, ['ArrowRight'], () => player.step(1)],
    [say.start, ['Home'], () => player.seek(0)],
    [say.end, ['End'], () => player.seek(Number.POSITIVE_INFINITY)],
    [say.slower, ['-'], () => player.setSpeed(player.presentSpeed / speedStep)],
    [say.faster, ['+', '='], () => player.setSpeed(player.presentSpeed * speedStep)],
  ]
  if (view.face() !== 'workbench') return rows
  return [
    ...rows,
    [say.nodeBack, ['Shift+ArrowLeft'], () => goToNodeEvent(model, -1)],
    [say.nodeForward, ['Shift+ArrowRight'], () => goToNodeEvent(model, 1)],
  ]
}

/** The places of a run that the panels of the workbench list. */
function placeRows(app: App): readonly Row[] {
  const { model, view } = app
  const say = texts.commands
  return [
    [say.markBack, ['['], () => goToMark(model, -1)],
    [say.markForward, [']'], () => goToMark(model, 1)],
    [say.stopBack, [','], () => goToStop(model, -1)],
    [say.stopForward, ['.'], () => goToStop(model, 1)],
    [say.listForward, ['j'], () => goToSentence(app, 1)],
    [say.listBack, ['k'], () => goToSentence(app, -1)],
    [say.violation, ['g'], () => goToViolation(model)],
    [say.searchEvents, ['/'], () => openSearch(view)],
  ]
}

function doRows(app: App): readonly Row[] {
  const { model, view } = app
  const say = texts.commands
  const rows: readonly Row[] = [
    [say.operate, ['c'], () => openConsole(view)],
    [say.breakRule, ['b'], () => openRules(view)],
    [say.crash, ['x'], () => crashSelected(app)],
    [say.partition, ['p'], () => view.setDialog('partition')],
    [say.undo, ['Mod+z'], () => void model.undo()],
    [say.redo, ['Mod+y'], () => void model.redo()],
  ]
  return view.face() === 'workbench'
    ? [...rows, [say.branch, ['f'], () => keepBranch(model)]]
    : rows
}

function pageRows({ view }: App): readonly Row[] {
  const search: Row = [texts.home.search, ['/'], openLessonSearch]
  return [
    ...(view.face() === 'workbench' ? [] : [search]),
    [texts.commands.help, ['?'], () => view.setDialog('help')],
    [texts.commands.palette, ['Mod+k'], () => view.setDialog('palette')],
  ]
}

/** All commands for the palette, with and without a key. */
export function allCommands(app: App): readonly Command[] {
  const { model, view } = app
  const say = texts.commands
  const run = playsRecordings(view.face()) ? undefined : model.run()
  const rows: Row[] =
    run === undefined
      ? []
      : [
          [say.heal, [], () => void model.fault({ do: 'heal' })],
          [say.newSeed, [], () => newSeed(model)],
          ...run
            .nodesAt(model.player.moment.row)
            .flatMap((id) =>
              nodeActions(run, id, model.player.moment.row).map(
                ({ title, faults }): Row => [title, [], () => void model.fault(...faults)],
              ),
            ),
          ...memberRows(model),
        ]
  return [
    ...keyCommands(app),
    ...group('do', rows),
    ...group('page', [
      [say.spaceTime, [], () => view.setSpaceTime(!view.spaceTime())],
      [say.theme, [], view.toggleTheme],
      [say.share, [], () => void copyLink(app)],
    ]),
    ...group(
      'go',
      (model.welcome()?.experiments ?? []).map(
        (card): Row => [
          say.experiment(titleOf(model, card)),
          [],
          () => {
            if (view.face() === 'home' || playsRecordings(view.face())) view.setFace('lesson')
            void openExperiment(model, card)
          },
        ],
      ),
    ),
  ]
}

/** The commands that add and remove nodes of a live cluster. */
function memberRows(model: Model): readonly Row[] {
  const run = model.run()
  if (run === undefined) return []
  const node = joiningNode(model)
  const added: readonly Row[] =
    node === undefined
      ? []
      : [[texts.members.add(node), [], () => void model.changeMembers({ do: 'add', node })]]
  const actions = run.nodesAt(run.length).flatMap((id) => memberActions(model, id))
  return [...added, ...actions.map((action): Row => [action.title, [], action.run])]
}

function crashSelected({ model }: App): void {
  const run = model.run()
  const selection = model.selection()
  const isSomebody = selection?.kind === 'node' || selection?.kind === 'client'
  if (run === undefined || !isSomebody) model.notices.tell(texts.do.selectFirst)
  else void model.fault(crashOrRestart(run, selection.id, model.player.moment.row))
}
