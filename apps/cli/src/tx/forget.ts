import type { Decision, DecisionLog } from '@lockstep/tx'
import { printDiagnostic, printLine } from '../terminal/output.ts'
import { exit, UsageError } from '../terminal/usage.ts'
import { openLog } from './databases.ts'

/** Removes a transaction with a heuristic outcome from the log of its coordinator. */
export async function forget(
  transaction: string,
  { name, log }: { readonly name: string; readonly log: string },
): Promise<void> {
  if (await removeDecision(transaction, () => openLog(log, name)))
    return printLine(`Forgot ${transaction}.`)
  printDiagnostic(`The log still has ${transaction}. Check that you may delete from it, and retry.`)
  process.exitCode = exit.unexpected
}

/** Resolves with whether the decision is gone. A log does not report a failed removal, so it is read again. */
export async function removeDecision(
  transaction: string,
  open: () => Promise<DecisionLog>,
): Promise<boolean> {
  const find = async (log: DecisionLog): Promise<Decision | undefined> =>
    (await log.begin()).decisions.find((one) => one.transaction === transaction)
  const log = await open()
  try {
    const decision = await find(log)
    if (decision === undefined) throw new UsageError(`The log has no transaction '${transaction}'.`)
    if (decision.ends === undefined) {
      const text = `'${transaction}' can still be completed. Run 'lockstep tx recover' instead.`
      throw new UsageError(text)
    }
    log.remove(transaction)
  } finally {
    await log.close()
  }
  const reopened = await open()
  try {
    return (await find(reopened)) === undefined
  } finally {
    await reopened.close()
  }
}
