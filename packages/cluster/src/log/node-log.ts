import type { HostMark, NodeEvent, RunningNode } from '@lockstep/host'
import type { Milliseconds, NodeId } from '@lockstep/process'
import type { Journal } from '@lockstep/sim'
import { TokenBucket } from '@lockstep/patterns/behavioral/token-bucket'
import { type Facts, type LogLevel, logLevels, logLine } from './log-line.ts'

/**
 * Whose log it is, and where its lines go.
 *
 * @internal
 */
export interface NodeLogOptions {
  readonly id: NodeId
  /** Which marks of the process are worth a line, and how the process stands. */
  readonly journal?: Journal | undefined
  /** Lines of a lower level are left out. */
  readonly level: LogLevel
  /** With `false`, the log says why a node with an empty disk waits. */
  readonly bootstrap?: boolean
  /** Takes each line. */
  readonly write: (line: string) => void
}

/**
 * How many lines with the same text are written at once. After that, one is written every few
 * seconds.
 */
const burst = 20
const secondsPerLine = 6

const mustNotBootstrap =
  'its disk is empty and it must not bootstrap, so it serves nothing until a leader sends it the log'

const slowWriteMs: Milliseconds = 1_000
const lookEveryMs: Milliseconds = 500

/** Marks of the host itself. They are the same for every lab. */
const hostLevels: Readonly<Record<string, LogLevel>> = {
  'reached a peer': 'info',
  'lost a peer': 'warn',
  'parted from a peer': 'info',
  'refused a link': 'warn',
  'was refused a link': 'warn',
  'closed a silent link': 'warn',
  'had its links silenced': 'warn',
  'could not send a message': 'warn',
} satisfies Record<HostMark, LogLevel>

/**
 * Writes what happens at a node as readable lines. The host reports its events anyway, and twice a
 * second the log asks how the process stands. Make it before the node.
 *
 * @internal
 */
export class NodeLog {
  readonly #options: NodeLogOptions
  readonly #buckets = new Map<string, { readonly bucket: TokenBucket; unsaid: number }>()
  #standing = ''
  #looking: NodeJS.Timeout | undefined

  constructor(options: NodeLogOptions) {
    this.#options = options
  }

  /** Hears the rare events of the node. */
  readonly onEvent = (event: NodeEvent): void => {
    const { kind, name, value, data } = event
    if (kind === 'start') {
      this.#say('info', 'started', { incarnation: value, ...factsOf(data) })
      const { entries, snapshot } = factsOf(data)
      if (this.#options.bootstrap === false && entries === 0 && snapshot === false) {
        this.#say('warn', 'waits for its cluster', { text: mustNotBootstrap })
      }
    } else if (kind === 'stop') this.#say('info', 'was asked to stop')
    else if (kind === 'mark') {
      const level = this.#options.journal?.levels[name] ?? hostLevels[name]
      if (level !== undefined) this.#say(level, name, factsOf(data))
    } else {
      const { node, peer } = event
      this.#say('warn', `was given a fault: ${kind}`, { node, peer, value })
    }
  }

  /** Hears every write to the disk. */
  readonly onSync = (took: Milliseconds, bytes: number): void => {
    if (took >= slowWriteMs)
      this.#say('warn', 'waited for its disk', { ms: Math.round(took), bytes })
  }

  /** Hears what went wrong beside the process, for example at its gateway. */
  readonly warn = (text: string, facts: Facts): void => this.#say('warn', text, facts)

  /** The node listens. From now on the log asks how its process stands. */
  begin(node: RunningNode): void {
    if (node.torn !== undefined) this.#say('warn', 'dropped a torn write', { ...node.torn })
    this.#say('info', 'listens', { url: node.url, process: process.pid })
    this.#looking = setInterval(() => this.#look(node), lookEveryMs).unref()
  }

  /** The node has ended. */
  end(failure: Error | undefined): void {
    clearInterval(this.#looking)
    if (failure === undefined) this.#say('info', 'shut down gracefully')
    else this.#say('error', 'failed', { error: failure.message })
  }

  #say(level: LogLevel, text: string, facts: Facts = {}): void {
    const { id, write, level: least } = this.#options
    if (logLevels.indexOf(level) < logLevels.indexOf(least)) return
    const now = performance.now()
    const rate = this.#buckets.get(text) ?? {
      bucket: new TokenBucket(burst, 1 / secondsPerLine, now),
      unsaid: 0,
    }
    this.#buckets.set(text, rate)
    if (!rate.bucket.take(now)) {
      rate.unsaid++
      return
    }
    const { unsaid } = rate
    rate.unsaid = 0
    write(logLine(new Date(), level, id, text, unsaid === 0 ? facts : { ...facts, unsaid }))
  }

  #look(node: RunningNode): void {
    const view = node.view()
    if (view === undefined) return
    const standing = this.#options.journal?.standing(view)
    const seen = JSON.stringify(standing) ?? ''
    if (seen === this.#standing) return
    this.#standing = seen
    if (standing !== undefined) this.#say('info', standing.text, standing.facts)
  }
}

function factsOf(data: unknown): Facts {
  return typeof data === 'object' && data !== null ? { ...data } : {}
}
