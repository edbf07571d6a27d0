/** The termination signals. */
const endingSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** A termination signal. */
export type EndingSignal = (typeof endingSignals)[number]

const numbers: Readonly<Record<EndingSignal, number>> = { SIGHUP: 1, SIGINT: 2, SIGTERM: 15 }

/** The exit code that a shell reports for a command terminated by this signal. */
export function exitCodeOfSignal(signal: EndingSignal): number {
  return 128 + numbers[signal]
}

/** Resolves with the first termination signal. A second one exits the process immediately. */
export function endingSignal(
  signals: readonly EndingSignal[] = endingSignals,
): Promise<EndingSignal> {
  return new Promise((resolve) => {
    let wasSignalled = false
    for (const signal of signals) {
      process.on(signal, () => {
        if (wasSignalled) process.exit(exitCodeOfSignal(signal))
        wasSignalled = true
        resolve(signal)
      })
    }
  })
}
