import { type Accessor, createSignal } from 'solid-js'
import { readSetting, storageKey } from './storage.ts'

/**
 * A signal of a string, a number or a boolean that survives a reload. Without storage it lives as
 * long as the page, and `onUnsaved` is called at each change.
 */
export function createSetting<T>(
  key: string,
  initial: T,
  onUnsaved?: () => void,
): [Accessor<T>, (value: T) => void] {
  const [value, setValue] = createSignal<T>(readSetting(key, initial))
  return [
    value,
    (next) => {
      setValue(() => next)
      try {
        localStorage.setItem(storageKey(key), JSON.stringify(next))
      } catch {
        // Storage may be full or refused. The page works without it.
        onUnsaved?.()
      }
    },
  ]
}

/** Reports what other tabs store for a setting. Returns the function that ends this. */
export function followSetting<T>(key: string, initial: T, changed: (value: T) => void): () => void {
  const onStorage = (event: StorageEvent): void => {
    if (event.key === storageKey(key)) changed(readSetting(key, initial))
  }
  addEventListener('storage', onStorage)
  return () => removeEventListener('storage', onStorage)
}
