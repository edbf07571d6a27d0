import { createEffect, createSignal } from 'solid-js'
import type { Model } from '../app/model.ts'
import { goToViolation } from '../app/navigation.ts'

/** Returns a function that moves the cursor to the violation of the run that has just opened, once that is judged. */
export function createViolationCursor(model: Model): () => void {
  const [isWanted, setWanted] = createSignal(false)
  createEffect(() => {
    const judged = model.recording.judged()
    if (!isWanted() || judged === undefined) return
    setWanted(false)
    if (judged.verdict.is === 'violated') goToViolation(model)
  })
  return () => setWanted(true)
}
