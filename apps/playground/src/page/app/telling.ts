import { type Accessor, createEffect, createSignal, onCleanup } from 'solid-js'
import type { Told } from '../../session/speech.ts'
import { speakerOf } from '../speech.ts'
import { say } from '../texts.ts'
import type { Model } from './model.ts'

const restingMs = 30
const playingMs = 250

/** One sentence about the step that is shown, from the session. Empty before the first one. */
export function createTelling(model: Model): Accessor<string> {
  const [told, setTold] = createSignal<Told>()
  let waiting: ReturnType<typeof setTimeout> | undefined
  let newest = 0
  const ask = async (): Promise<void> => {
    waiting = undefined
    const mine = ++newest
    const { row } = model.player.moment
    if (model.run() === undefined || row < 0) {
      setTold(undefined)
      return
    }
    // A run that was replaced meanwhile has no such row. The next change asks again.
    const answer = await model.ask({ type: 'tell', row }).catch(() => undefined)
    if (mine === newest && answer?.type === 'told') setTold(answer)
  }
  createEffect(() => {
    const { row } = model.player.shown()
    model.run()
    if (model.isSwitching()) setTold(undefined)
    const [, stored] = model.recording.stored?.told.find(([at]) => at === row) ?? []
    if (stored !== undefined && !model.isSwitching()) {
      newest++
      clearTimeout(waiting)
      waiting = undefined
      setTold(stored)
      return
    }
    waiting ??= setTimeout(() => void ask(), model.player.playing() ? playingMs : restingMs)
  })
  onCleanup(() => clearTimeout(waiting))
  return () => {
    const { text = '', facts } = told() ?? {}
    const run = model.run()
    return run === undefined || facts === undefined ? say(text) : speakerOf(run).tell(facts)
  }
}
