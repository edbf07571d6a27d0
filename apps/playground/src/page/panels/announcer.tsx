import { createEffect, createSignal, type JSX, onCleanup } from 'solid-js'
import { useApp } from '../app/context.ts'
import { sayIn } from '../speech.ts'

const restsMs = 1200

/** Gives the newest sentence to screen readers, with a pause between two. */
export function Announcer(): JSX.Element {
  const { model } = useApp()
  const [said, setSaid] = createSignal('')
  let waiting: ReturnType<typeof setTimeout> | undefined
  let last = -1
  createEffect(() => {
    const { row } = model.player.shown()
    const open = model.run() ?? model.traced()
    if (open === undefined || row === last) return
    last = row
    waiting ??= setTimeout(() => {
      waiting = undefined
      const now = model.player.moment.row
      setSaid(sentenceAt(now))
    }, restsMs)
  })
  const sentenceAt = (row: number): string => {
    const sentence = model.run()?.trace.sentences.findLast((one) => one.row <= row)
    return sayIn(model.run(), sentence ?? { text: model.traced()?.lines[row]?.trim() ?? '' })
  }
  onCleanup(() => clearTimeout(waiting))
  return (
    <div class="for-ears" aria-live="polite">
      {said()}
    </div>
  )
}
