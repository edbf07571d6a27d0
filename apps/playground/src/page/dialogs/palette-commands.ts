import type { Run } from '../run/run.ts'
import { siteActions } from '../stage/sites/actions.ts'
import { sitesAt } from '../stage/sites/state.ts'
import { texts } from '../texts.ts'
import { type Action, holdActions, mainActions, otherActions } from '../app/actions.ts'
import { homeAddress, playsRecordings } from '../app/address.ts'
import { type Command, group, keyCommands, type Row } from '../app/commands.ts'
import type { App } from '../app/context.ts'
import { openSpaceTime } from '../app/focus.ts'
import { copyLink } from '../app/history.ts'
import { changeRow, joiningNode, memberActions } from '../app/members.ts'
import type { Model } from '../app/model.ts'
import { openExperiment, setSeed, titleOf } from '../app/scenarios.ts'

/** All commands for the palette, with and without a key. */
export function allCommands(app: App): readonly Command[] {
  const { model, view } = app
  const labels = texts.commands
  const run = playsRecordings(view.screen()) ? undefined : model.run()
  const rows: Row[] =
    run === undefined
      ? []
      : [
          [labels.heal, [], () => void model.fault({ do: 'heal' })],
          [labels.spaceTime, [], () => openSpaceTime(view)],
          [labels.newSeed, [], () => setSeed(model)],
          ...actionsAt(run, model.player.moment.row).map(
            ({ title, faults }): Row => [title, [], () => void model.fault(...faults)],
          ),
          ...memberRows(model),
        ]
  return [
    ...keyCommands(app),
    ...group('do', rows),
    ...group('page', [
      [labels.theme, [], view.toggleTheme],
      [labels.share, [], () => void copyLink(app)],
    ]),
    ...group(
      'go',
      (model.welcome()?.experiments ?? []).map(
        (card): Row => [
          labels.experiment(titleOf(model, card)),
          [],
          () => {
            if (view.screen() === 'home' || playsRecordings(view.screen()))
              app.open({ ...homeAddress, screen: 'lesson', experiment: card.id })
            else void openExperiment(model, card)
          },
        ],
      ),
    ),
  ]
}

/** The actions on all sites and nodes, and the release of each held link. */
function actionsAt(run: Run, row: number): readonly Action[] {
  const releases = [...run.states.links.all].flatMap(([key, changes]) => {
    const [from = '', to = ''] = key.split('>')
    return changes.after(row)?.held === true ? holdActions(run, from, to, row) : []
  })
  const sites = sitesAt(run, row)
  return [
    ...sites.flatMap((site) => siteActions(run, row, site, sites)),
    ...run
      .nodesAt(row)
      .flatMap((id) => [...mainActions(run, id, row), ...otherActions(run, id, row)]),
    ...releases,
  ]
}

/** The commands that add and remove nodes. */
function memberRows(model: Model): readonly Row[] {
  const run = model.run()
  if (run === undefined) return []
  const node = joiningNode(model)
  const added: readonly Row[] =
    node === undefined
      ? []
      : [[texts.members.add(node), [], () => void model.changeMembers({ do: 'add', node })]]
  const actions = run.nodesAt(changeRow(model, run)).flatMap((id) => memberActions(model, id))
  return [...added, ...actions.map((action): Row => [action.title, [], action.run])]
}
