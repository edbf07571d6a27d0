import { endingSignal, exitCodeOfSignal } from '@lockstep/cluster/signals'
import { ProgramError } from '@lockstep/maelstrom'
import { InvalidOptionError } from '@lockstep/process/async'
import { UsageError } from './usage.ts'

/**
 * Wraps work that runs a user's program. A signal ends this process by `exit`, whose listeners kill that
 * program. An error of the program is shown with the tail of its stderr.
 */
export async function withForeignProgram<Result>(work: () => Promise<Result>): Promise<Result> {
  void endingSignal().then((signal) => process.exit(exitCodeOfSignal(signal)))
  process.on('SIGQUIT', () => process.exit(131))
  try {
    return await work()
  } catch (error) {
    if (error instanceof InvalidOptionError) throw new UsageError(`${error.message}.`)
    if (!(error instanceof ProgramError)) throw error
    if (error.code === 'cannot-start') throw new UsageError(`${error.message}.`)
    const tail = error.stderr.map((line) => `  ${line}`)
    const lines = [error.message, ...(tail.length > 0 ? ['Its stderr ended with:', ...tail] : [])]
    throw new Error(lines.join('\n'), { cause: error })
  }
}
