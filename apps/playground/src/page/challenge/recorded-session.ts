import type { Recording } from '@lockstep/grader/internal'
import type { Scenario } from '@lockstep/sim'
import { type FromSession, protocolVersion, type ToSession } from '../../session/protocol.ts'
import type { Connect } from '../session/transport.ts'
import { challengeTexts } from '../app/challenge-texts.ts'

/** A placeholder scenario, which the model requires even for a recording. */
export function scenarioOf({ lab, seed, nodes }: Recording): Scenario {
  const work = { script: [], timeoutMs: 1 }
  return { v: 1, lab, seed, nodes: nodes.length, work, faults: [], healMs: 1, quietMs: 0 }
}

/** A read-only session that serves one recorded run and executes no code. */
export function connectRecording(recording: Recording): Connect {
  return (listener) => {
    const send = (messages: readonly FromSession[]): void =>
      queueMicrotask(() => {
        for (const message of messages) listener.message(message)
      })
    const ways = { see: '', break: '', live: '' }
    send([
      { type: 'welcome', version: protocolVersion, labs: [], experiments: [], ways, live: false },
    ])
    return { send: (request) => send(responsesTo(request, recording)), close: () => {} }
  }
}

function responsesTo(incoming: ToSession, recording: Recording): readonly FromSession[] {
  const { request } = incoming
  if (incoming.type === 'open') return runMessages(request, recording)
  if (incoming.type !== 'tell') {
    return [{ type: 'refused', request, code: 'recorded', text: challengeTexts.recorded }]
  }
  const [, description = { text: '' }] =
    recording.told.findLast(([row]) => row <= incoming.row) ?? []
  return [{ type: 'told', request, row: incoming.row, ...description }]
}

function runMessages(request: number, recording: Recording): readonly FromSession[] {
  const { nodes, clients, epoch, speech, rows, changes, operations, verdicts, steps } = recording
  const verdict = verdicts[0] ?? { is: 'holds', text: '' }
  const end = rows.at(-1)?.at.at(-1) ?? 0
  const scenario = scenarioOf(recording)
  return [
    {
      type: 'opened',
      request,
      world: 'simulated',
      scenario,
      link: '',
      nodes,
      clients,
      epoch,
      speech,
      fromRow: 0,
    },
    ...rows.map((chunk) => ({ type: 'rows', rows: chunk }) as const),
    { type: 'summaries', fromRow: 0, changes },
    { type: 'history', operations },
    { type: 'judged', verdict, verdicts, traceHash: undefined, steps, end, marks: {} },
  ]
}
