import type { Signal } from '../signal.ts'

/** The listeners of one signal, and the single listener that dispatches to them. */
interface Listeners {
  readonly all: Set<() => void>
  readonly callAll: () => void
}

const bySignal = new WeakMap<Signal, Listeners>()

/**
 * Calls a listener when a signal is aborted. Returns a function that removes it.
 *
 * Many waits can share a signal, and Node warns of a leak at its eleventh listener. So the signal gets only
 * one.
 */
export function onAbort(signal: Signal, listener: () => void): () => void {
  const { all, callAll } = bySignal.get(signal) ?? listenTo(signal)
  all.add(listener)
  return () => {
    if (!all.delete(listener) || all.size > 0) return
    signal.removeEventListener('abort', callAll)
    bySignal.delete(signal)
  }
}

function listenTo(signal: Signal): Listeners {
  const all = new Set<() => void>()
  const callAll = (): void => {
    for (const listener of all) listener()
  }
  const listeners = { all, callAll }
  signal.addEventListener('abort', callAll)
  bySignal.set(signal, listeners)
  return listeners
}
