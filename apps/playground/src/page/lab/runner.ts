/** Where the many runs of a table of designs or of a variation take place. */
import type { MeasureSlot } from '../../session/experiment-protocol.ts'
import type { FromSession } from '../../session/protocol.ts'
import type { Model } from '../app/model.ts'
import { servesOwnLab } from '../session/own-lab.ts'
import { RefusedError, type Request, SessionClient } from '../session/session.ts'
import { connectWorker } from '../session/worker-port.ts'

/** Makes runs beside the open one. */
export interface Runner {
  /** The most requests that may be in flight. */
  readonly concurrency: number
  /** Rejects with `RefusedError`. */
  request(request: Request): Promise<FromSession>
  /** Rejects the requests in flight, and frees the workers. */
  close(): void
}

/** Each worker holds its own copy of a lab, and of a run of up to a million events. */
const workersMax = 4
/** A server closes a connection that makes more than 50 requests a second. */
const requestEveryMs = 50

/** The runs take place in workers of the page, so they take nothing from the open run's session or from a server. */
export function openRunner(model: Model, slot: MeasureSlot): Runner {
  return servesOwnLab() ? inSession(model, slot) : inWorkers()
}

/** A worker starts when a request finds none idle, so a table that is kept starts none. */
function inWorkers(): Runner {
  const started: SessionClient[] = []
  const idle: SessionClient[] = []
  const start = (): SessionClient => {
    const client = new SessionClient(connectWorker, { status() {}, message() {} })
    started.push(client)
    return client
  }
  return {
    concurrency: Math.min(workersMax, Math.max(2, navigator.hardwareConcurrency - 1)),
    request(request) {
      const client = idle.pop() ?? start()
      return client.request(request).finally(() => idle.push(client))
    },
    close() {
      for (const client of started) client.close(new RefusedError('stopped', 'It was stopped.'))
    },
  }
}

/** Only the server can run a lab of the user's own. One page gets one of its sessions, which yields to the open run. */
function inSession(model: Model, slot: MeasureSlot): Runner {
  return {
    concurrency: 1,
    async request(request) {
      const pause = new Promise((resolve) => setTimeout(resolve, requestEveryMs))
      const response = model.request(request)
      await Promise.allSettled([response, pause])
      return response
    },
    // Without a connection there is nothing left to stop.
    close: () => void model.request({ type: 'stop-measure', slot }).catch(() => {}),
  }
}
