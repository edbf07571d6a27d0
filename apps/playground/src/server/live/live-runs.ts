import type { Milliseconds } from '@lockstep/process'
import { refusal } from '@lockstep/process/internal'
import type { LiveRunCard, LiveSource } from '../../session/live-protocol.ts'
import { isKey } from './keys.ts'
import { SharedRun } from './shared-run.ts'

export interface LiveRunsOptions {
  readonly labFile: string | undefined
  readonly secret: string | undefined
  readonly runsMax: number
  readonly lingerMs: Milliseconds
  /** The origins under which other machines may reach the server. */
  readonly origins: readonly string[]
  /** The host names of proxies in front of it. */
  readonly proxies: readonly string[]
}

/** The live runs of a server. */
export class LiveRuns {
  readonly options: LiveRunsOptions
  /** A run stays here until its processes are gone. */
  readonly #runs = new Map<string, SharedRun>()
  readonly #givingWay = new WeakSet<SharedRun>()
  #isClosed = false

  constructor(options: LiveRunsOptions) {
    this.options = options
  }

  /** Whether a visitor may start runs, and owns them all. Without a secret, that is every visitor who came directly. */
  isOwner(shown: string | undefined, isForwarded: boolean): boolean {
    const { secret } = this.options
    // A pasted address may have a full stop or more behind the secret.
    return secret === undefined ? !isForwarded : isKey(shown?.slice(0, secret.length), secret)
  }

  get cards(): readonly LiveRunCard[] {
    return this.#running.map(({ card }) => card)
  }

  find(id: string): SharedRun | undefined {
    return this.#running.find((run) => run.id === id)
  }

  /**
   * Throws a `Refusal` if the server has as many runs as it takes. A run that `givesWay` ends for a new one, if nobody
   * watches it and it has no link.
   */
  start(source: LiveSource, givesWay: boolean): SharedRun {
    const { labFile, lingerMs, runsMax } = this.options
    if (this.#isClosed) throw serverEnded()
    const spare = this.#running.find((run) => this.#givingWay.has(run) && run.isAbandoned)
    if (this.#running.length >= runsMax)
      void spare?.end(refusal('ended', 'The live run has ended.'))
    if (this.#running.length >= runsMax) {
      throw refusal(
        'too-many.runs',
        'This server has reached its limit of {n} live {n?run|runs}. End one on the first page.',
        { n: runsMax },
      )
    }
    const run = new SharedRun({ source, labFile, lingerMs })
    this.#runs.set(run.id, run)
    if (givesWay) this.#givingWay.add(run)
    void run.thread.exited.then(() => this.#runs.delete(run.id))
    return run
  }

  /** Ends every run, and resolves when their processes are gone. */
  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.all([...this.#runs.values()].map((run) => run.end(serverEnded())))
  }

  get #running(): readonly SharedRun[] {
    return [...this.#runs.values()].filter(({ isEnded }) => !isEnded)
  }
}

function serverEnded(): ReturnType<typeof refusal> {
  return refusal('ended.server', 'The live run has ended, because its server has stopped.')
}
