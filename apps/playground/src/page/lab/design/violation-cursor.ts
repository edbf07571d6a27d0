import type { Trial } from '@lockstep/sim'
import { createEffect, createSignal } from 'solid-js'
import type { App } from '../../app/context.ts'
import { openStage } from '../../app/focus.ts'
import type { Model } from '../../app/model.ts'
import { goToViolation } from '../../app/navigation.ts'
import type { Editor } from '../form/editor.ts'

/** Returns a function that moves the cursor to the harm or else the violation of the run that has just opened, once that is judged. */
export function createViolationCursor(model: Model): () => void {
  const [isWanted, setWanted] = createSignal(false)
  createEffect(() => {
    const judged = model.recording.judged()
    if (!isWanted() || judged === undefined) return
    setWanted(false)
    if (judged.harm !== undefined) {
      // A request that the user has chosen would hide the harmful one.
      model.select(undefined)
      model.player.pause()
      model.player.seekRow(judged.harm.row)
    } else if (judged.verdict.is === 'violated') goToViolation(model)
  })
  return () => setWanted(true)
}

/** Returns a function that opens a run of the table of designs, at its violation if it has one. */
export function createTrialOpener(
  { model, view }: App,
  editor: Editor,
): (trial: Trial) => Promise<void> {
  const showViolation = createViolationCursor(model)
  return async ({ scenario }) => {
    model.player.pause()
    if (!(await editor.edit({ do: 'replace', scenario }, (1000 * scenario.healMs) / 2))) return
    showViolation()
    view.setPicture(undefined)
    openStage(view)
  }
}
