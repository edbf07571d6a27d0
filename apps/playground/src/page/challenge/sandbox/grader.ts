/** The sandbox's worker. It receives a port, and grades the submission sent on it. */
import type { GraderMessage } from '@lockstep/grader/internal'
import { challenges, grade, heartbeat, Program } from '@lockstep/grader/internal/grading'
import type { Submission } from './sandbox.ts'

async function serve(
  port: MessagePort,
  { id, code, firstSeed, budget }: Submission,
): Promise<void> {
  const send = (message: GraderMessage): void => port.postMessage(JSON.stringify(message))
  const challenge = challenges.find((one) => one.id === id)
  if (challenge === undefined) throw new RangeError(`There is no challenge called '${id}'.`)
  const program = new Program(code)
  addEventListener('unhandledrejection', (event) => {
    event.preventDefault()
    program.rejected(event.reason)
  })
  const onProgress = heartbeat((progress) => send({ progress }))
  send({ report: await grade(challenge, program, firstSeed, onProgress, budget) })
}

addEventListener(
  'message',
  ({ ports: [port] }) => {
    if (port === undefined) return
    port.onmessage = ({ data }) => void serve(port, data as Submission)
    port.postMessage('ready')
  },
  { once: true },
)
