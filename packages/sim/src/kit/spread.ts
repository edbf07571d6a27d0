import type { Draw } from '../lab/lab.ts'
import type { GeneratedWork, ScriptedOperation, ScriptedWork } from '../scenario.ts'

/** Identifies the operation to generate. */
export interface Turn {
  /** Its index among all operations, from 0. */
  readonly index: number
  /** The number of the client that carries it out, from 0. */
  readonly client: number
}

/** Generates operations for the clients round-robin, with random pauses of `thinkMs` on average. */
export function spread<Op>(
  work: GeneratedWork,
  draw: Draw,
  operationAt: (turn: Turn) => Op,
): ScriptedWork<Op> {
  const { clients, operations, thinkMs, timeoutMs } = work
  const lastAt = new Map<number, number>()
  const script = Array.from({ length: operations }, (_, index): ScriptedOperation<Op> => {
    const client = index % clients
    const notBefore = (lastAt.get(client) ?? 0) + thinkMs * 2 * draw('think')
    lastAt.set(client, notBefore)
    return [client, Math.round(notBefore), operationAt({ index, client })]
  })
  return { script, timeoutMs }
}
