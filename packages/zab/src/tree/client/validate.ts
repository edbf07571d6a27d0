/** Client-side validation, with error messages that name the path and the fix. */
import { mistakeIn, type OptionRules } from '@lockstep/process/async'
import { problemOfRequest } from '../format.ts'
import type { SessionRequest } from '../messages.ts'
import type { Write } from '../operation.ts'
import { parentOf, problemOfPath, root, sequentialPath } from '../path.ts'
import { failed, type FailedOutcome, type TreeFailure } from './outcome.ts'

/** The outcome of a call whose arguments are wrong. */
export function badArguments(text: string, write = 0): FailedOutcome {
  return { ...failed('bad-arguments', write), text }
}

/** The failure for invalid options, or `undefined`. */
export function validateOptions<Options extends object>(
  options: Options | undefined,
  rules: NoInfer<OptionRules<Options>>,
): FailedOutcome | undefined {
  const problem = options ? mistakeIn(options, rules) : undefined
  return problem === undefined ? undefined : badArguments(problem)
}

/** The failure for a request that every server would reject, or `undefined`. */
export function validateRequest(request: SessionRequest): FailedOutcome | undefined {
  const problem = problemOfRequest(request)
  if (problem !== undefined) {
    const hint = problem.includes('.version ') ? ', or null for any version' : ''
    return badArguments(problem + hint)
  }
  if (request.type !== 'write') return undefined
  for (const [index, write] of request.writes.entries()) {
    const pathProblem = problemOfWrite(write)
    if (pathProblem !== undefined) return badArguments(pathProblem, index)
  }
  return undefined
}

function problemOfWrite(write: Write): string | undefined {
  if (write.type === 'delete' && write.path === root) return 'nobody may delete the root'
  const isSequential = write.type === 'create' && write.sequential
  const problem = problemOfPath(isSequential ? sequentialPath(write.path, 0) : write.path)
  return problem && `the path is not valid: ${problem}`
}

/** The refusals that are about one node. */
const znodeErrors: ReadonlySet<TreeFailure> = new Set([
  'no-node',
  'node-exists',
  'bad-version',
  'not-empty',
  'no-children-for-ephemerals',
  'no-auth',
  'quota-exceeded',
  'nested-quota',
  'too-large',
])

/** Adds the path of its node to a refusal. */
export function withPath(outcome: FailedOutcome, request: SessionRequest): FailedOutcome {
  if (outcome.type !== 'failed' || !znodeErrors.has(outcome.code)) return outcome
  const target =
    request.type === 'write' ? request.writes[outcome.write] : 'query' in request && request.query
  if (target === undefined || target === false) return outcome
  const text =
    target.type === 'create' && outcome.code === 'no-node'
      ? `the parent ${parentOf(target.path)} does not exist, so create the parents of ${target.path} too`
      : `${outcome.text}: ${target.path}`
  return { ...outcome, text }
}
