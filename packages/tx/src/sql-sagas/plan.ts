import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { TxError } from '../core/tx-error.ts'
import type { Saga } from '../saga/definition.ts'

/** Any `Saga`. */
export type Definition = Pick<Saga<never>, 'name' | 'steps' | 'resultsOf'>

/**
 * A definition, and what a saga stores of it. Only a process with the same names, order and kinds of steps runs
 * that saga. The code of the steps may differ.
 */
export interface Plan {
  readonly definition: Definition
  readonly hash: string
  readonly steps: readonly string[]
  /** The steps that wait for a signal. */
  readonly signals: readonly string[]
}

/**
 * The plans by their hashes.
 *
 * @throws {TxError} `invalid-option` if two definitions could not be told apart.
 */
export function plansOf(definitions: readonly Definition[]): ReadonlyMap<string, Plan> {
  const plans = new Map<string, Plan>()
  for (const definition of new Set(definitions)) {
    const { name, steps } = definition
    const outline = steps.map((step) => [step.name, step.after.toSorted(), step.waitsFor ?? ''])
    const hash = bytesToHex(sha256(utf8ToBytes(JSON.stringify([name, outline])))).slice(0, 24)
    if (plans.has(hash))
      throw new TxError('invalid-option', `two sagas are called '${name}', and have the same steps`)
    const signals = steps.filter(({ waitsFor }) => waitsFor === 'signal')
    plans.set(hash, {
      definition,
      hash,
      steps: steps.map((step) => step.name),
      signals: signals.map((step) => step.name),
    })
  }
  return plans
}
