/** The session in a worker thread of the server. Requests and responses are frames, and the server has checked that they decode. */
import { parentPort, workerData } from 'node:worker_threads'
import type { Lab } from '@lockstep/sim'
import { labs, tracedAreas, ways } from '../areas.ts'
import { loadLab } from '../node/load-lab.ts'
import { decodeFrame, encodeFrame } from './frame.ts'
import { libraryOf } from './library.ts'
import type { FromSession } from './protocol.ts'
import { readRequest } from './requests.ts'
import { Session } from './session.ts'

/** The worker's startup data. */
export interface SessionSettings {
  /** Whether the page may start live clusters. */
  readonly live: boolean
  /** The file of a lab that the page shows before the areas. Each session reloads the file. */
  readonly labFile?: string | undefined
}

const port = parentPort
if (port === null) throw new Error('this file is a worker of the server')

const send = (message: FromSession): void => {
  const frame = encodeFrame(message)
  port.postMessage(frame, [frame.buffer])
}
const { live, labFile } = workerData as SessionSettings
/** Workers are prestarted. The session begins when the server assigns a page. */
let session: Promise<Session> | undefined

port.on('message', (frame: Uint8Array | 'begin' | 'end') => {
  if (frame === 'begin') {
    session = begin()
    return
  }
  if (frame === 'end') {
    void session?.then((begun) => begun.end()).finally(() => port.close())
    return
  }
  const request = readRequest(decodeFrame(frame))
  if ('malformed' in request) {
    send({ type: 'refused', request: 0, code: 'malformed', text: request.malformed })
  } else {
    void session?.then((begun) => begun.receive(request))
  }
})

async function begin(): Promise<Session> {
  const library = libraryOf({ labs: [...(await ownLabs()), ...labs], tracedAreas }, ways)
  return new Session({ library, send, live })
}

/** Loads the user's lab file. If an edit broke it, logs the error and omits the lab. */
async function ownLabs(): Promise<readonly Lab[]> {
  try {
    return labFile === undefined ? [] : [await loadLab(labFile)]
  } catch (error) {
    console.error(error instanceof Error ? error.message : error)
    return []
  }
}
