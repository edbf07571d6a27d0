import type { Connect, Transport } from './transport.ts'

/** The maximum delay. Safari has no idle callback, so it always waits this long. */
const delayMsMax = 300

/** Opens each connection once the page is idle, so that the session does not compete with the first render. */
export function whenIdle(connect: Connect): Connect {
  return (listener) => {
    let transport: Transport | undefined
    let isClosed = false
    const open = (): void => {
      if (!isClosed) transport = connect(listener)
    }
    if (typeof requestIdleCallback === 'function')
      requestIdleCallback(open, { timeout: delayMsMax })
    else setTimeout(open, delayMsMax)
    return {
      send: (message) => transport?.send(message),
      close() {
        isClosed = true
        transport?.close()
      },
    }
  }
}
