import type { Connect, Transport } from './transport.ts'

/** The maximum delay. Safari has no idle callback, so it always waits this long. */
const delayMsMax = 300

/** Runs something that must not compete with a render. */
export function onceIdle(run: () => void): void {
  if (typeof requestIdleCallback === 'function') requestIdleCallback(run, { timeout: delayMsMax })
  else setTimeout(run, delayMsMax)
}

/** Opens each connection once the page is idle, so that the session does not compete with the first render. */
export function whenIdle(connect: Connect): Connect {
  return (listener) => {
    let transport: Transport | undefined
    let isClosed = false
    const open = (): void => {
      if (!isClosed) transport = connect(listener)
    }
    onceIdle(open)
    return {
      send: (message) => transport?.send(message),
      close() {
        isClosed = true
        transport?.close()
      },
    }
  }
}
