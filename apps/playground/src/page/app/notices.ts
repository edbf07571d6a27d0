import { type Accessor, createSignal } from 'solid-js'
import type { Wording } from '../../session/protocol.ts'

interface Notice extends Wording {
  readonly id: number
  readonly tone: 'note' | 'error'
}

/** Short notes to the person. They disappear by themselves, but errors stay until they are closed. */
export interface Notices {
  readonly shown: Accessor<readonly Notice[]>
  tell(message: string | Wording, tone?: Notice['tone']): void
  dismiss(id: number): void
}

const noteStaysMs = 5000
const noticesMax = 3

export function createNotices(): Notices {
  const [shown, setShown] = createSignal<readonly Notice[]>([])
  let ids = 0
  const dismiss = (id: number): void => {
    setShown((notices) => notices.filter((notice) => notice.id !== id))
  }
  return {
    shown,
    dismiss,
    tell(message, tone = 'note') {
      const { text, zh }: Wording = typeof message === 'string' ? { text: message } : message
      const id = ++ids
      setShown((notices) =>
        [...notices.filter((notice) => notice.text !== text), { id, text, zh, tone }].slice(
          -noticesMax,
        ),
      )
      if (tone === 'note') setTimeout(() => dismiss(id), noteStaysMs)
    },
  }
}
