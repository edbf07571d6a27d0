/** Grades one answer in the sandbox's worker. It gets a port, and on that port the answer. */
import { Program } from '../../../challenges/answer/program.ts'
import { challenges } from '../../../challenges/catalogue.ts'
import { grade } from '../../../challenges/grading/grade.ts'
import type { GraderMessage } from '../../../challenges/grading/report-schema.ts'
import type { Answer } from './sandbox.ts'

async function serve(port: MessagePort, { id, code, firstSeed }: Answer): Promise<void> {
  const send = (message: GraderMessage): void => port.postMessage(JSON.stringify(message))
  const challenge = challenges.find((one) => one.id === id)
  if (challenge === undefined) throw new RangeError(`There is no challenge called '${id}'.`)
  const program = new Program(code)
  addEventListener('unhandledrejection', (event) => {
    event.preventDefault()
    program.rejected(event.reason)
  })
  send({ report: await grade(challenge, program, firstSeed, (progress) => send({ progress })) })
}

addEventListener(
  'message',
  ({ ports: [port] }) => {
    if (port === undefined) return
    port.onmessage = ({ data }) => void serve(port, data as Answer)
    port.postMessage('ready')
  },
  { once: true },
)
