/** Lets a simulated run go on as it plays, by extending its load. */
import type { Milliseconds } from '@lockstep/process'
import { createEffect, createMemo, on } from 'solid-js'
import type { App } from '../app/context.ts'
import type { Run } from '../run/run.ts'
import { words } from './form/words.ts'

/** A run with this many events is not extended, because every action reruns it from its start. */
export const extendedRowsMax = 200_000
/** The load is extended when the cursor is this close to its end. */
const marginMs: Milliseconds = 2_000
const extensionMsMin: Milliseconds = 10_000

/** What a playing run needs at a moment: a later end of its load, or nothing. Or it is at its limit. */
export function extensionAt(run: Run, atMs: Milliseconds): Milliseconds | 'limit' | undefined {
  const { scenario, extensionLimitMs } = run.header
  const { healMs } = scenario
  if (extensionLimitMs === undefined || atMs < healMs - marginMs) return undefined
  if (run.length >= extendedRowsMax || healMs >= extensionLimitMs)
    return atMs < healMs ? undefined : 'limit'
  const untilMs = Math.max(healMs, atMs) + Math.max(extensionMsMin, healMs / 4)
  return 1_000 * Math.ceil(untilMs / 1_000)
}

/** The form, a comparison and a variation depend on the run's length, so it stays as it is while they are open. */
export function extendWhilePlaying({ model, view }: App): void {
  const { player, recording } = model
  const isStudied = (): boolean =>
    view.isSetupOpen() ||
    view.study().versus !== undefined ||
    ['compare', 'vary', 'designs'].includes(view.tool() ?? '')
  const needed = createMemo(() => {
    const run = model.run()
    const isDue = player.playing() && recording.judged() !== undefined && !isStudied()
    return run && isDue ? extensionAt(run, player.shown().at / 1000) : undefined
  })
  const onLimit = (): void => {
    const { faults, hand = [], load } = model.run()?.header.scenario ?? {}
    const isUntouched = Array.isArray(faults) && faults.length + hand.length === 0
    if (isUntouched) player.begin(1000 * (load?.fromMs ?? 0))
    else model.notices.show(words.limit)
  }
  let isExtending = false
  const extend = async (untilMs: Milliseconds): Promise<void> => {
    isExtending = true
    // Without a connection the run ends where it does, and the banner says why.
    await model.request({ type: 'extend', untilMs }).catch(() => {})
    isExtending = false
  }
  createEffect(
    on(needed, (need) => {
      if (need === 'limit') onLimit()
      else if (need !== undefined && !isExtending) void extend(need)
    }),
  )
}
