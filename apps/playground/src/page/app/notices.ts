import { type Accessor, createSignal } from 'solid-js'
import type { LocalizedMessage } from '../../session/protocol.ts'

interface Notice extends LocalizedMessage {
  readonly id: number
  readonly tone: 'note' | 'error'
}

/** Toast notifications. They expire, except errors, which stay until dismissed. */
export interface Notices {
  readonly shown: Accessor<readonly Notice[]>
  show(message: string | LocalizedMessage, tone?: Notice['tone']): void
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
    show(message, tone = 'note') {
      const { text, zh }: LocalizedMessage =
        typeof message === 'string' ? { text: message } : message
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
