import type { Expression } from '@lockstep/patterns/behavioral/interpreter/expression'
import type { Milliseconds, NodeId } from '@lockstep/process'
import {
  type Execution,
  type ExecutionOptions,
  execute,
  type Lab,
  type Run,
  type Scenario,
  type Summary,
} from '@lockstep/sim'
import { nodeVariables, type Variables } from './variables.ts'

/** The first step after which a condition held. */
export interface FirstHold {
  readonly step: number
  readonly atMs: Milliseconds
}

/**
 * Runs a scenario until a condition holds after a step, or to its end.
 *
 * Rejects with an `ExpressionError` if the condition cannot be evaluated.
 */
export async function runUntil(
  lab: Lab,
  scenario: Scenario,
  options: ExecutionOptions,
  condition: Expression,
): Promise<{ readonly result: Run; readonly first: FirstHold | undefined }> {
  const summaries = new Map<NodeId, Summary>()
  const execution = execute(lab, scenario, {
    ...options,
    onStep: (id, process) => summaries.set(id, lab.views.summary(process.view())),
  })
  let first: FirstHold | undefined
  let ended = false
  // Step 0 is the start of the nodes.
  for (let steps = 0; !ended && first === undefined; steps++) {
    ended = await execution.advance({ steps })
    const variables = variablesOf(execution, summaries, lab.views.legend.epoch)
    if (condition.holds(variables)) first = { step: variables.step, atMs: variables.at }
  }
  await execution.advance()
  return { result: execution.finish(), first }
}

function variablesOf(
  execution: Execution<Lab['config'], unknown, unknown>,
  summaries: ReadonlyMap<NodeId, Summary>,
  epochName: string,
): Variables {
  const nodes = execution
    .states()
    .map(({ id, state }) => [id, nodeVariables(id, state, summaries.get(id), epochName)] as const)
  return {
    at: execution.now / 1000,
    step: execution.steps,
    nodes: Object.fromEntries(nodes),
  }
}
