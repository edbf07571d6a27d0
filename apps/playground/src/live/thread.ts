/** A live run in a worker thread of the server. */
import { parentPort, workerData } from 'node:worker_threads'
import { refusal } from '@lockstep/process/internal'
import { type Lab, parseScenario } from '@lockstep/sim'
import { lazyLabs } from '../node/lazy-labs.ts'
import { loadLab } from '../node/load-lab.ts'
import { encodeFrame } from '../session/frame.ts'
import { cardOf } from '../session/library.ts'
import { errorResponse } from '../session/localized-message.ts'
import type { FromSession } from '../session/protocol.ts'
import { failureOf, shutdownTimeoutMs } from '../session/shutdown.ts'
import { Keyframes } from './keyframes.ts'
import { LiveRun } from './run.ts'
import type { FromLiveThread, LiveThreadData, ToLiveThread } from './thread-protocol.ts'

/** A page that lags skips to the newest keyframe. */
const keyframeEveryMs = 5_000
const keyframeEveryRows = 10_000

const port = parentPort
if (port === null) throw new Error('this file is a worker of the server')

const post = (message: FromLiveThread): void =>
  port.postMessage(message, 'frame' in message ? [message.frame.buffer] : [])

const keyframes = new Keyframes()
let sinceKeyframe = { ms: performance.now(), rows: 0 }
let lab: Lab | undefined
let run: LiveRun | undefined
let isEnding = false

process.on('uncaughtException', (error) => {
  console.error('A live run failed:', error)
  if (!isEnding) post({ type: 'failed', reason: failureOf(error) })
  void end()
})

try {
  await begin(workerData as LiveThreadData)
} catch (error) {
  if (!isEnding) post({ type: 'failed', reason: errorResponse(error, 0, lab?.words.zh) })
  await end()
}

async function begin({ source, labFile }: LiveThreadData): Promise<void> {
  const name: unknown = 'scenario' in source ? source.scenario.lab : source.lab
  const own = labFile === undefined ? undefined : await loadLab(labFile)
  const isOwn = own !== undefined && own.name === name
  lab = isOwn ? own : await areaNamed(name)
  const checked =
    'scenario' in source ? { ...source, scenario: parseScenario(source.scenario, [lab]) } : source
  const card = cardOf(lab)
  const send = (message: FromSession): void => {
    if (message.type === 'opened') post({ type: 'opened', opened: message, lab: card })
    else publish(message)
  }
  const started = new LiveRun({ lab, source: checked, labFile: isOwn ? labFile : undefined, send })
  run = started
  const begun = started.begin()
  port?.on('message', (message: ToLiveThread) => void receive(started, message))
  await begun
}

/** `loadLab` would also run a file, and the name comes from a page. */
async function areaNamed(name: unknown): Promise<Lab> {
  const load = typeof name === 'string' ? lazyLabs.get(name) : undefined
  if (load !== undefined) return load()
  throw refusal('unknown-lab', 'There is no lab {name}.', { name: String(name) })
}

async function receive(started: LiveRun, message: ToLiveThread): Promise<void> {
  if (message.type === 'end') await end()
  else if (message.type === 'rename') started.rename(message.guest, message.name)
  else if (message.type === 'dismiss') await started.dismiss(message.guest)
  else {
    const frame = encodeFrame(await started.handle(message.request, message.by))
    post({ type: 'response', id: message.id, frame })
  }
}

function publish(message: FromSession): void {
  const rows = message.type === 'rows' ? message.rows.at.length : 0
  const isDue =
    sinceKeyframe.rows >= keyframeEveryRows ||
    performance.now() - sinceKeyframe.ms >= keyframeEveryMs
  if (rows > 0 && sinceKeyframe.rows > 0 && isDue) {
    sinceKeyframe = { ms: performance.now(), rows: 0 }
    publish(keyframes.take())
  }
  sinceKeyframe.rows += rows
  keyframes.observe(message)
  post({ type: 'message', kind: message.type, frame: encodeFrame(message), rows })
}

/** Only this thread can reap the nodes' processes, which would otherwise stay as zombies while the server runs. */
async function end(): Promise<void> {
  if (isEnding) return
  isEnding = true
  setTimeout(() => process.exit(1), shutdownTimeoutMs)
  try {
    await run?.end()
  } finally {
    process.exit(0)
  }
}
