import type { HostMark, NodeEvent, RunningNode } from '@lockstep/host'
import type { Milliseconds, NodeId } from '@lockstep/process'
import type { Journal } from '@lockstep/sim'
import { TokenBucket } from '@lockstep/patterns/behavioral/token-bucket'
import { type Facts, type LogLevel, logLevels, logLine } from './log-line.ts'

/**
 * Options of a `NodeLog`.
 *
 * @internal
 */
export interface NodeLogOptions {
  readonly id: NodeId
  /** Selects the process's marks to log, and describes its status. */
  readonly journal?: Journal | undefined
  /** The minimum level. */
  readonly level: LogLevel
  /** With `false`, the log says why a node with an empty disk waits. */
  readonly bootstrap?: boolean
  /** Called with each line. */
  readonly write: (line: string) => void
}

/** Rate limit per message: this many lines in a burst, then one every few seconds. */
const burst = 20
const secondsPerLine = 6

const mustNotBootstrap =
  'its disk is empty and it must not bootstrap, so it serves nothing until a leader sends it the log'

const slowWriteMs: Milliseconds = 1_000
const pollIntervalMs: Milliseconds = 500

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
 * Logs a node's events as readable lines, and polls its process twice a second for status changes. Create it
 * before the node.
 *
 * @internal
 */
export class NodeLog {
  readonly #options: NodeLogOptions
  readonly #buckets = new Map<string, { readonly bucket: TokenBucket; suppressed: number }>()
  #lastStatus = ''
  #pollTimer: NodeJS.Timeout | undefined

  constructor(options: NodeLogOptions) {
    this.#options = options
  }

  /** The node's `onEvent` callback. */
  readonly onEvent = (event: NodeEvent): void => {
    const { kind, name, value, data } = event
    if (kind === 'start') {
      this.#log('info', 'started', { incarnation: value, ...fieldsOf(data) })
      const { entries, snapshot } = fieldsOf(data)
      if (this.#options.bootstrap === false && entries === 0 && snapshot === false) {
        this.#log('warn', 'waits for its cluster', { text: mustNotBootstrap })
      }
    } else if (kind === 'stop') this.#log('info', 'was asked to stop')
    else if (kind === 'mark') {
      const level = this.#options.journal?.levels[name] ?? hostLevels[name]
      if (level !== undefined) this.#log(level, name, fieldsOf(data))
    } else {
      const { node, peer } = event
      this.#log('warn', `was given a fault: ${kind}`, { node, peer, value })
    }
  }

  /** The node's `onSync` callback, which logs slow writes. */
  readonly onSync = (took: Milliseconds, bytes: number): void => {
    if (took >= slowWriteMs)
      this.#log('warn', 'waited for its disk', { ms: Math.round(took), bytes })
  }

  /** Logs a problem outside the protocol process, such as in the gateway. */
  readonly warn = (text: string, facts: Facts): void => this.#log('warn', text, facts)

  /** Starts polling the status. Call it once the node is listening. */
  begin(node: RunningNode): void {
    if (node.torn !== undefined) this.#log('warn', 'dropped a torn write', { ...node.torn })
    this.#log('info', 'listens', { url: node.url, process: process.pid })
    this.#pollTimer = setInterval(() => this.#poll(node), pollIntervalMs).unref()
  }

  /** Stops polling, and logs the shutdown or failure. */
  end(failure: Error | undefined): void {
    clearInterval(this.#pollTimer)
    if (failure === undefined) this.#log('info', 'shut down gracefully')
    else this.#log('error', 'failed', { error: failure.message })
  }

  #log(level: LogLevel, text: string, facts: Facts = {}): void {
    const { id, write, level: levelMin } = this.#options
    if (logLevels.indexOf(level) < logLevels.indexOf(levelMin)) return
    const now = performance.now()
    const rate = this.#buckets.get(text) ?? {
      bucket: new TokenBucket(burst, 1 / secondsPerLine, now),
      suppressed: 0,
    }
    this.#buckets.set(text, rate)
    if (!rate.bucket.take(now)) {
      rate.suppressed++
      return
    }
    const { suppressed } = rate
    rate.suppressed = 0
    const fields = suppressed === 0 ? facts : { ...facts, unsaid: suppressed }
    write(logLine(new Date(), level, id, text, fields))
  }

  #poll(node: RunningNode): void {
    const view = node.view()
    if (view === undefined) return
    const status = this.#options.journal?.standing(view)
    const json = JSON.stringify(status) ?? ''
    if (json === this.#lastStatus) return
    this.#lastStatus = json
    if (status !== undefined) this.#log('info', status.text, status.facts)
  }
}

function fieldsOf(data: unknown): Facts {
  return typeof data === 'object' && data !== null ? { ...data } : {}
}
