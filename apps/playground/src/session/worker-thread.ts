/** The session in a worker thread of the server. Requests and responses are frames. */
import { parentPort, workerData } from 'node:worker_threads'
import type { Lab } from '@lockstep/sim'
import { labs, tracedAreas, ways } from '../areas.ts'
import { loadLab } from '../node/load-lab.ts'
import { shutdownTimeoutMs, failureOf } from './shutdown.ts'
import { decodeFrame, encodeFrame } from './frame.ts'
import { libraryOf } from './library.ts'
import type { FromSession } from './protocol.ts'
import { readRequest } from './requests.ts'
import { type GoLive, Session } from './session.ts'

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
  const request = read(frame)
  if ('malformed' in request) {
    send({ type: 'refused', request: 0, code: 'malformed', text: request.malformed })
  } else {
    void session?.then((begun) => begun.receive(request))
  }
})

let hasFailed = false
process.on('uncaughtException', (error) => {
  if (!hasFailed) void fail(error)
  hasFailed = true
})

/**
 * Reports a fatal error, and stops the live cluster before exiting. Only this thread can reap the processes
 * of the nodes, which would otherwise stay as zombies for as long as the server runs.
 */
async function fail(error: unknown): Promise<void> {
  console.error('A session failed:', error)
  send(failureOf(error))
  const failed = session
  session = undefined
  setTimeout(() => process.exit(1), shutdownTimeoutMs)
  try {
    await (await failed)?.end()
  } finally {
    process.exit(1)
  }
}

async function begin(): Promise<Session> {
  const own = await ownLabs()
  const goLive: GoLive = async (lab, start) => {
    // Loaded lazily: terminating a thread while it loads native code aborts the process, and the server may
    // terminate a spare worker at any time.
    const { startLive } = await import('./live.ts')
    return startLive(lab, start, own.includes(lab) ? labFile : undefined)
  }
  const library = libraryOf({ labs: [...own, ...labs], tracedAreas }, ways)
  return new Session({ library, send, ...(live ? { goLive } : {}) })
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

function read(frame: Uint8Array): ReturnType<typeof readRequest> {
  try {
    return readRequest(decodeFrame(frame))
  } catch {
    return { malformed: 'A request must be one MessagePack value.' }
  }
}
