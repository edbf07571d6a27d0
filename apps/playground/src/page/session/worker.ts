/**
 * The session in a web worker of the page. Requests and responses are structured clones over the worker's
 * port. It is the same session that the server runs, without live clusters.
 */
import type { FromSession } from '../../session/protocol.ts'
import { readRequest } from '../../session/requests.ts'
import { Session } from '../../session/session.ts'
import { splitLibrary } from '../split/library.ts'

/** The parts of a worker's global scope that this file uses. */
interface WorkerScope {
  postMessage(message: FromSession): void
  onmessage: ((event: { readonly data: unknown }) => void) | null
}

const scope = globalThis as unknown as WorkerScope
const send = (message: FromSession): void => scope.postMessage(message)
const session = new Session({ library: splitLibrary, send })

scope.onmessage = ({ data }) => {
  const request = readRequest(data)
  if ('malformed' in request) {
    send({ type: 'refused', request: 0, code: 'malformed', text: request.malformed })
  } else {
    session.receive(request)
  }
}
