import { type Accessor, createEffect, on, onCleanup } from 'solid-js'
import { texts } from '../texts.ts'
import { type Address, homeAddress, readAddress, writeAddress } from './address.ts'
import type { App } from './context.ts'
import { isEdited } from './scenarios.ts'

const settleMs = 250

/** The address of what the page shows now. */
function presentAddress({ model, view, guide }: App): Address {
  const face = view.face()
  const { at, row } = model.player.shown()
  const run = model.run()
  const experiment = model.experiment()
  const isSimulated = run?.opening.world === 'simulated'
  const isOwn = isSimulated && (experiment === undefined || isEdited(model))
  if (face === 'home') {
    const { area, tab, chapter } = view.home()
    return { ...homeAddress, area, tab, chapter }
  }
  if (face === 'run') return { ...homeAddress, face }
  if (face === 'challenge') {
    const { challenge, link } = view.challenge()
    return { ...homeAddress, face, challenge, link }
  }
  const isAtStep = face === 'lesson' && (guide.place()?.row ?? -1) === row
  return {
    ...homeAddress,
    face,
    experiment: experiment?.id,
    link: isOwn ? run.opening.link : undefined,
    step: face === 'lesson' ? guide.index() : 0,
    atMs: row < 0 || isAtStep || !isSimulated ? undefined : Math.round(at) / 1000,
  }
}

/**
 * Keeps the address of the page true, so that reload, Back, bookmarks and copied addresses work. A
 * new run or face is a new entry of the history. While an address is being opened, it says more than
 * the page does, so it stays as it is.
 */
export function followAddress(app: App, isOpening: Accessor<boolean>): void {
  const { model, open } = app
  let shown = placeOf(readAddress(location))
  let waiting: ReturnType<typeof setTimeout> | undefined
  const write = (): void => {
    if (isOpening() || model.isSwitching()) return
    const address = presentAddress(app)
    const url = writeAddress(new URL(location.href), address)
    const isNew = placeOf(address) !== shown
    if (model.player.playing() && !isNew) return
    shown = placeOf(address)
    if (url.href === location.href) return
    if (isNew) history.pushState(null, '', url)
    else history.replaceState(null, '', url)
  }
  createEffect(
    on(
      () =>
        [presentAddress(app), model.player.playing(), model.isSwitching(), isOpening()] as const,
      ([address]) => {
        clearTimeout(waiting)
        // Until a new place is in the history, Back would skip the place before it.
        waiting = setTimeout(write, placeOf(address) === shown ? settleMs : 0)
      },
      { defer: true },
    ),
  )
  const onPop = (): void => {
    const address = readAddress(location)
    shown = placeOf(address)
    open(address)
  }
  addEventListener('popstate', onPop)
  onCleanup(() => {
    clearTimeout(waiting)
    removeEventListener('popstate', onPop)
  })
}

function placeOf({ face, area, tab, chapter, experiment, challenge }: Address): string {
  return [face, experiment ?? challenge ?? area, tab, chapter].join(' ')
}

/** Copies the address of the run, with its moment and its step, or another address. */
export async function copyLink(app: App, address = presentAddress(app)): Promise<void> {
  const url = writeAddress(new URL(location.href), address)
  const { notices } = app.model
  try {
    await navigator.clipboard.writeText(url.href)
    notices.tell(texts.share.copied)
  } catch {
    notices.tell(texts.share.copyFailed(url.href), 'error')
  }
}
