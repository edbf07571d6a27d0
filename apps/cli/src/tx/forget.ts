import { printLine } from '../terminal/output.ts'
import { UsageError } from '../terminal/usage.ts'
import { openLog } from './databases.ts'

/** Removes a transaction with a heuristic outcome from the log of its coordinator. */
export async function forget(
  transaction: string,
  { name, log: location }: { readonly name: string; readonly log: string },
): Promise<void> {
  const log = await openLog(location, name)
  try {
    const { decisions } = await log.begin()
    const decision = decisions.find((one) => one.transaction === transaction)
    if (decision === undefined) throw new UsageError(`The log has no transaction '${transaction}'.`)
    if (decision.ends === undefined) {
      const text = `'${transaction}' can still be completed. Run 'lockstep tx recover' instead.`
      throw new UsageError(text)
    }
    log.remove(transaction)
    printLine(`Forgot ${transaction}.`)
  } finally {
    await log.close()
  }
}
