import { type Fact, type NodeId, type Recorder, type WordedFact, worded } from '@lockstep/process'
import type { Views } from '@lockstep/sim'

/** The outcome of an operation; `info` means indeterminate: it may or may not have taken effect. */
export type Outcome =
  | { readonly type: 'ok'; readonly value: unknown }
  | { readonly type: 'fail' | 'info'; readonly why: string; readonly fact?: Fact }

/** Describes the outcome of an operation in a sentence. */
export function outcomeText(
  views: Pick<Views<unknown, unknown>, 'operation'>,
  op: unknown,
  outcome: Outcome,
): string {
  if (outcome.type === 'ok') return views.operation(op, outcome.value)
  if (outcome.type === 'fail') return `Not done: ${outcome.why}.`
  return `The outcome is unknown: ${outcome.why}.`
}

export const clientEnded: WordedFact = worded('client.ended', 'the client ended without an answer')

export const unanswered: Outcome = { type: 'info', why: clientEnded.text, fact: clientEnded }

export function notSent(client: NodeId): Outcome {
  const fact = worded('client.not-sent', '{client} is down, restart it first', { client })
  return { type: 'fail', why: fact.text, fact }
}

/** A recorder that passes everything on to `record`, and reports each outcome. */
export function outcomeRecorder(
  record: Recorder | undefined,
  onOutcome: (outcome: Outcome) => void,
): Recorder {
  return {
    invoke: (begun) => record?.invoke(begun) ?? 1,
    ok: (id, value) => {
      record?.ok(id, value)
      onOutcome({ type: 'ok', value })
    },
    fail: (id, why, fact) => {
      record?.fail(id, why, fact)
      onOutcome({ type: 'fail', why, ...(fact && { fact }) })
    },
    info: (id, why, fact) => {
      record?.info(id, why, fact)
      onOutcome({ type: 'info', why, ...(fact && { fact }) })
    },
  }
}
