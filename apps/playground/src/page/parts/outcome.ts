import type { OperationCard } from '../../session/protocol.ts'
import { texts } from '../texts.ts'

/** Says how an operation ended. */
export function outcomeOf({ outcome, invokedAt, endedAt }: OperationCard): string {
  if (endedAt === undefined || outcome === 'invoke') return texts.console.pending
  if (outcome === 'ok') return texts.console.ok(endedAt - invokedAt)
  if (outcome === 'fail') return texts.console.fail(endedAt - invokedAt)
  return texts.console.info
}
