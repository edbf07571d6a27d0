import { type Accessor, createSignal, onCleanup } from 'solid-js'

/** The user's code for one challenge. It is saved on every change, so a run cannot lose it. */
export interface Draft {
  /** `undefined` until the user has changed the starter. */
  readonly code: Accessor<string | undefined>
  /** Whether the browser refused to store it. */
  readonly isUnsaved: Accessor<boolean>
  readonly set: (code: string) => void
}

export function createDraft(id: string): Draft {
  const key = `lockstep.draft.${id}`
  const stored = (): string | undefined => {
    try {
      return localStorage.getItem(key) ?? undefined
    } catch {
      return undefined
    }
  }
  const [code, setCode] = createSignal(stored())
  const [isUnsaved, setUnsaved] = createSignal(false)
  // Otherwise the next keystroke in this tab would overwrite all that was typed in another tab.
  const follow = (event: StorageEvent): void => {
    if (event.key === key && event.newValue !== null) setCode(event.newValue)
  }
  addEventListener('storage', follow)
  onCleanup(() => removeEventListener('storage', follow))
  return {
    code,
    isUnsaved,
    set: (next) => {
      setCode(next)
      try {
        localStorage.setItem(key, next)
        setUnsaved(false)
      } catch {
        setUnsaved(true)
      }
    },
  }
}
