import type { LiveSource } from '../../session/live-protocol.ts'
import { texts } from '../texts.ts'
import type { App } from './context.ts'
import { playLoad } from './scenarios.ts'

/** Runs the same code as OS processes, and shows the run in the Lab. */
export async function goLive({ model, view }: App, source: LiveSource): Promise<void> {
  if (!(await model.live.start(source))) return
  view.setStudy({ vary: undefined })
  view.setScreen('lab')
}

/** Leaves a live run for the simulation that it came from, or its lab's new experiment. The owner ends it, unless others may be using it. */
export async function returnToSimulation({ model }: App): Promise<void> {
  const session = model.live.session()
  const lab = model.run()?.header.scenario.lab ?? ''
  if (session?.isOwner === true && session.ended() === undefined) {
    const hasLinks = Object.keys(session.latest('links')?.keys ?? {}).length > 0
    const isShared = hasLinks || (session.latest('audience')?.viewers ?? 1) > 1
    const isEnded = !isShared && (await session.request({ type: 'end-live' }).catch(() => false))
    if (isEnded === false) model.notices.show(texts.rail.liveGoesOn)
  }
  const cards = await model.cardsWith(undefined)
  if (cards === undefined || model.live.session() !== session) return
  const { source, experiment } = session?.latest('attached') ?? {}
  const lesson = cards.find(({ id }) => id === experiment)
  if (source === undefined) await model.openNew(lab)
  else if (await model.open(source, lesson)) playLoad(model)
}
