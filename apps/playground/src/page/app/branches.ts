import type { Scenario } from '@lockstep/sim'
import { type Accessor, createSignal } from 'solid-js'
import type { ExperimentCard } from '../../session/protocol.ts'
import { texts } from '../texts.ts'
import { runTitle } from './scenarios.ts'
import type { Model } from './model.ts'

/** A bookmarked run that the user can return to. */
export interface Branch {
  readonly title: string
  readonly scenario: Scenario
  readonly experiment: ExperimentCard | undefined
  readonly at: number
}

const branchesMax = 20
const [bookmarks, setBookmarks] = createSignal<readonly Branch[]>([])

/** The bookmarked runs, oldest first. */
export const branches: Accessor<readonly Branch[]> = bookmarks

/** Bookmarks the current run and cursor. */
export function bookmarkRun(model: Model): void {
  const header = model.run()?.header
  if (header === undefined) {
    model.notices.show(texts.do.openFirst)
    return
  }
  const { at } = model.player.moment
  const experiment = model.experiment()
  const branch: Branch = {
    title: runTitle(model) ?? header.scenario.lab,
    scenario: header.scenario,
    experiment,
    at,
  }
  setBookmarks((before) => [...before, branch].slice(-branchesMax))
  model.notices.show(texts.rail.branchKept(at))
}

/** Returns to a bookmarked run. */
export function returnTo(model: Model, branch: Branch): void {
  void model.open(branch.scenario, branch.experiment, branch.at)
}
