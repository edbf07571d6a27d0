/** The signals that ask a command to end. */
const endingSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** A signal that asks a command to end. */
export type EndingSignal = (typeof endingSignals)[number]

const numbers: Readonly<Record<EndingSignal, number>> = { SIGHUP: 1, SIGINT: 2, SIGTERM: 15 }

/** The exit code that a shell reports for a command that this signal ended. */
export function exitCodeOfSignal(signal: EndingSignal): number {
  return 128 + numbers[signal]
}

/**
 * Resolves with the first signal that asks the command to end. A second signal ends the process at
 * once, for people who do not want to wait.
 */
export function endingSignal(
  signals: readonly EndingSignal[] = endingSignals,
): Promise<EndingSignal> {
  return new Promise((resolve) => {
    let asked = false
    for (const signal of signals) {
      process.on(signal, () => {
        if (asked) process.exit(exitCodeOfSignal(signal))
        asked = true
        resolve(signal)
      })
    }
  })
}
