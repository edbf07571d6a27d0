import type { Connect } from './transport.ts'

/**
 * Takes a connection for lost when no message has come for a time. A browser may never notice by itself that a link has
 * gone silent, as when a phone changes its network.
 */
export function withSilenceLimit(connect: Connect, silenceMs: number): Connect {
  return (listener) => {
    let isClosed = false
    const close = (): void => {
      isClosed = true
      clearTimeout(timer)
      transport.close()
    }
    const lose = (): void => {
      if (isClosed) return
      close()
      listener.closed()
    }
    let timer = setTimeout(lose, silenceMs)
    const transport = connect({
      message(message) {
        if (isClosed) return
        clearTimeout(timer)
        timer = setTimeout(lose, silenceMs)
        listener.message(message)
      },
      closed: lose,
    })
    return { send: (message) => transport.send(message), close }
  }
}
