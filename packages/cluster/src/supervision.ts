/** What a supervisor and the processes of its nodes tell each other. */
import type { TlsOptions } from '@lockstep/host'
import type { Milliseconds, NodeId } from '@lockstep/process'
import * as v from 'valibot'
import { type LogLevel, logLevels } from './log/log-line.ts'
import type { OutsideReport } from './outside-clients.ts'

/** Where the gateway of a node listens. */
export interface GatewayAddress {
  readonly host: string
  /** 0 takes any free one. */
  readonly port: number
  /** Whether any free port will do if this one is taken. */
  readonly mayMove?: boolean | undefined
}

/** What a node says of its gateway. */
export interface GatewayCard {
  readonly protocol: string
  readonly command: string
  readonly endpoint: string
  readonly port: number
}

/** What one node of a cluster is started with. */
export interface LiveNodeOptions {
  /** Which node of the lab this is, such as `n1`. */
  readonly id: NodeId
  /** Nodes, clients and observers of another cluster are refused. */
  readonly cluster: string
  /** Where the node keeps its log. What is there already is used. */
  readonly directory: string
  /** How many nodes found the cluster. */
  readonly nodes: number
  /** Whether the node is not a founder, and waits until the cluster adds it. */
  readonly joins?: boolean | undefined
  /** With `false` the node never bootstraps a cluster, and runs its `replacement` if the lab has one. */
  readonly bootstrap?: boolean | undefined
  /** How long an empty node waits for an existing cluster to connect; 1,250 by default, or 0 on port 0. */
  readonly bootstrapDelayMs?: Milliseconds | undefined
  /** Where the node listens; a free port of the loopback address by default. */
  readonly listen?: { readonly host: string; readonly port: number } | undefined
  /** The addresses of other nodes, as far as they are known at the start. */
  readonly peers?: Readonly<Record<NodeId, string>> | undefined
  /** The file with the secret that everybody who connects must know. */
  readonly secretFile?: string | undefined
  /** The certificates of a node that a person starts. The nodes of a `Cluster` stay on one machine, without TLS. */
  readonly tls?: TlsOptions | undefined
  /** Rules that the node breaks on purpose, by the names that the lab gives them. */
  readonly flaws?: readonly string[] | undefined
  /** Settings of the lab, by name. */
  readonly settings?: Readonly<Record<string, unknown>> | undefined
  /** Where the node serves metrics; port 0 takes any free one. It serves none by default. */
  readonly metricsPort?: number | undefined
  /** The address of that port; loopback by default. Everybody who reaches it may read the metrics. */
  readonly metricsHost?: string | undefined
  /** The least level of a line in the node's log; `info` by default. */
  readonly logLevel?: LogLevel | undefined
  /** How long a link may carry no sign of life; 8,000 by default. */
  readonly silenceMs?: Milliseconds | undefined
  /** Where the node serves outside clients, who need no secret. It serves none by default. */
  readonly gateway?: GatewayAddress | undefined
}

const nodeOptions = v.strictObject({
  id: v.string(),
  cluster: v.string(),
  directory: v.string(),
  nodes: v.number(),
  joins: v.optional(v.boolean()),
  bootstrap: v.optional(v.boolean()),
  listen: v.optional(v.strictObject({ host: v.string(), port: v.number() })),
  peers: v.optional(v.record(v.string(), v.string())),
  secretFile: v.optional(v.string()),
  flaws: v.optional(v.array(v.string())),
  settings: v.optional(v.record(v.string(), v.unknown())),
  metricsPort: v.optional(v.number()),
  metricsHost: v.optional(v.string()),
  logLevel: v.optional(v.picklist(logLevels)),
  silenceMs: v.optional(v.number()),
  gateway: v.optional(
    v.strictObject({ host: v.string(), port: v.number(), mayMove: v.optional(v.boolean()) }),
  ),
})

/**
 * Writes the options of a node as the last argument of its program. So `ps` shows which process is
 * which node.
 */
export function asArgument(options: LiveNodeOptions): string {
  return JSON.stringify(options)
}

/** Reads the options that `asArgument` wrote. */
export function fromArgument(text: string | undefined): LiveNodeOptions {
  try {
    return v.parse(nodeOptions, JSON.parse(text ?? ''))
  } catch {
    throw new Error(
      'This program runs one node of a cluster, and a supervisor starts it: see `Cluster.start` of @lockstep/cluster.',
    )
  }
}

/** The message of a node process to its supervisor when it listens. */
export interface Listening {
  readonly type: 'listening'
  readonly url: string
  readonly incarnation: number
  /** The address of its metrics, if it serves them. */
  readonly metrics?: string
  readonly gateway?: GatewayCard
}

/** Whether a message of a node process says that it listens. */
export function isListening(message: unknown): message is Listening {
  return (
    typeof message === 'object' &&
    message !== null &&
    'type' in message &&
    message.type === 'listening' &&
    'url' in message &&
    typeof message.url === 'string' &&
    'incarnation' in message &&
    typeof message.incarnation === 'number' &&
    (!('metrics' in message) || typeof message.metrics === 'string')
  )
}

/** The message of a node process whose outside clients have changed. */
export interface Reporting {
  readonly type: 'outside'
  readonly report: OutsideReport
}

/** Whether a message of a node process tells of its outside clients. */
export function isReporting(message: unknown): message is Reporting {
  return v.is(v.object({ type: v.literal('outside') }), message)
}

/** The message of a supervisor that stands for SIGTERM on Windows, where that signal kills at once. */
export const stopNow = 'stop now'

/** The message of a supervisor to a node process that ends along with all others. */
export const endNow = 'end now'
