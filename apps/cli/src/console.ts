import { type Fault, type NodeId, Refusal, systemClock } from '@lockstep/process'
import { consoleWords, type Lab, labFor, plainWord } from '@lockstep/sim'
import {
  type Administrator,
  type Cluster,
  type ClusterClient,
  faultText,
  holderOf,
  lastLines,
  outcomeText,
  standings,
} from '@lockstep/cluster'
import { awaitReady, LastingClient, viewsOf } from '@lockstep/cluster/internal'
import { messageOf } from '@lockstep/process/async'
import { awaitLeadership } from './terminal/leadership.ts'
import { clientRows } from './terminal/outside-clients.ts'

/** The response to a line typed at the prompt. */
export interface ConsoleResponse {
  readonly rows: readonly (readonly string[])[]
  /** Whether the user asked to quit. */
  readonly quit?: boolean
}

interface Command {
  readonly usage: string
  readonly text: string
  /** The minimum and maximum number of arguments. */
  readonly arity: readonly [min: number, max: number]
}

/** The commands of every cluster. `A` and `B` stand for names of nodes. */
const commands: Readonly<Record<string, Command>> = {
  status: { usage: 'status', text: 'shows the status of the nodes', arity: [0, 0] },
  kill: { usage: 'kill A', text: 'kills the process (SIGKILL)', arity: [1, 1] },
  stop: { usage: 'stop A', text: 'shuts the node down gracefully', arity: [1, 1] },
  restart: {
    usage: 'restart A [wipe]',
    text: 'starts it again from its disk, or empty and until it has caught up',
    arity: [1, 2],
  },
  pause: { usage: 'pause A', text: 'pauses the process (SIGSTOP)', arity: [1, 1] },
  resume: { usage: 'resume A', text: 'resumes it (SIGCONT)', arity: [1, 1] },
  cut: { usage: 'cut A B', text: 'cuts the link between two nodes', arity: [2, 2] },
  mend: { usage: 'mend A B', text: 'heals the link', arity: [2, 2] },
  isolate: { usage: 'isolate A', text: 'isolates a node from all others', arity: [1, 1] },
  log: { usage: 'log A', text: 'shows the last lines of its log', arity: [1, 1] },
  heal: { usage: 'heal', text: 'heals all faults', arity: [0, 0] },
  help: { usage: 'help', text: 'shows this list', arity: [0, 0] },
  quit: { usage: 'quit', text: 'stops the nodes and keeps their disks', arity: [0, 0] },
  exit: { usage: 'exit', text: 'does the same as quit', arity: [0, 0] },
}

/** Extra commands for labs that support membership changes. */
const memberCommands: Readonly<Record<string, Command>> = {
  add: { usage: 'add A', text: 'starts a node and adds it to the cluster', arity: [1, 1] },
  remove: {
    usage: 'remove A',
    text: 'removes a node from the cluster and stops it',
    arity: [1, 1],
  },
}

/** Extra commands for clusters with a gateway. */
const gatewayCommands: Readonly<Record<string, Command>> = {
  clients: { usage: 'clients', text: 'shows the latest outside clients', arity: [0, 0] },
}

const logLinesShown = 20
/** A cluster without a quorum cannot close a session. */
const closeTimeoutMs = 2_000
const transferTimeoutMs = 10_000

export interface ClusterConsoleOptions {
  readonly cluster: Cluster
  readonly lab: Lab
  readonly client: ClusterClient
  readonly administrator: Administrator
}

/** Executes console commands against a running cluster. A role, such as `leader`, may stand for a node's name. */
export class ClusterConsole {
  readonly #options: ClusterConsoleOptions
  readonly #lasting: LastingClient
  readonly #commands: Readonly<Record<string, Command>>

  constructor(options: ClusterConsoleOptions) {
    this.#options = options
    this.#lasting = new LastingClient(options.client)
    this.#commands = {
      ...commands,
      ...(options.lab.live?.membership === undefined ? {} : memberCommands),
      ...(options.cluster.gateway === undefined ? {} : gatewayCommands),
      ...options.administrator.verbs,
    }
  }

  /** Executes one line. Never throws: a failure is reported in the response. */
  async execute(line: string): Promise<ConsoleResponse> {
    const [name, ...rest] = consoleWords(line)
    if (name === undefined) return { rows: [] }
    try {
      const command = Object.hasOwn(this.#commands, name) ? this.#commands[name] : undefined
      if (command === undefined) return { rows: await this.#operate(line.trim()) }
      const [min, max] = command.arity
      if (rest.length < min || rest.length > max) {
        return { rows: [[`Write it as: ${command.usage}`]] }
      }
      return await this.#command(name, await this.#namesOf(rest.map(plainWord)))
    } catch (error) {
      return { rows: [[messageOf(error)]] }
    }
  }

  /** Closes the session of the typed operations, so that its ephemeral znodes do not outlast the prompt. */
  close(): Promise<void> {
    return this.#lasting.endSession(closeTimeoutMs)
  }

  async #command(name: string, words: readonly string[]): Promise<ConsoleResponse> {
    const { administrator, cluster } = this.#options
    const [first = ''] = words
    const verb = Object.hasOwn(administrator.verbs, name) ? administrator.verbs[name] : undefined
    if (verb !== undefined) {
      const rows = await verb.run(words)
      return { rows: name === 'transfer' ? await this.#transferOutcome(first, rows) : rows }
    }
    if (name === 'quit' || name === 'exit') return { rows: [], quit: true }
    if (name === 'help') return { rows: this.#help() }
    if (name === 'status') return { rows: [...(await this.status()), ...(await this.#diagnosis())] }
    if (name === 'clients' && cluster.gateway) return { rows: clientRows(cluster.gateway) }
    if (name === 'log') return { rows: await this.#logRows(first) }
    if (name === 'add') return { rows: [[await administrator.join(first)]] }
    if (name === 'remove') return { rows: [[await administrator.leave(first)]] }
    const fault = faultOf(name, words)
    await cluster.apply(fault)
    if (fault.do === 'restart' && fault.wipe === true) return { rows: await this.#catchUp(fault) }
    return { rows: [[`${faultText(fault)}${hintOf(fault)}`]] }
  }

  /** A table of all nodes, with its heading. */
  async status(): Promise<readonly (readonly string[])[]> {
    const { cluster, lab } = this.#options
    const nodes = await standings(cluster, lab)
    return [
      ['node', 'process', 'address', 'status', 'role', lab.views.legend.epoch, 'log'],
      ...nodes.map(({ id, pid, url, standing, summary }) => [
        id,
        pid === undefined ? '-' : String(pid),
        url ?? '-',
        standing,
        summary?.role ?? '-',
        summary === undefined ? '-' : String(summary.epoch),
        summary?.log === undefined ? '-' : `${summary.log.commit} of ${summary.log.end} committed`,
      ]),
    ]
  }

  /** Waits for a wiped node, so that the next command cannot take another one away too early. */
  async #catchUp(fault: Fault & { do: 'restart' }): Promise<ConsoleResponse['rows']> {
    const { cluster, lab } = this.#options
    if (await awaitReady(cluster, lab, fault.node)) return [[faultText(fault)]]
    const warning = `${fault.node} has not caught up, and does not count until it has. 'status' shows when.`
    return [[faultText(fault)], [warning], ...(await this.#diagnosis())]
  }

  /** A lab's verb only begins a leadership transfer. A `transfer` of anything else keeps its `rows`. */
  async #transferOutcome(
    to: NodeId,
    rows: ConsoleResponse['rows'],
  ): Promise<ConsoleResponse['rows']> {
    const { cluster, lab } = this.#options
    if (!lab.roles.includes('leader') || !cluster.nodes.includes(to)) return rows
    const findLeader = (): Promise<NodeId | undefined> => holderOf(cluster, lab, 'leader')
    return [[(await awaitLeadership(to, findLeader, systemClock, transferTimeoutMs)).text]]
  }

  /** Why the cluster does not serve, if the lab can tell. */
  async #diagnosis(): Promise<ConsoleResponse['rows']> {
    const { cluster, lab } = this.#options
    const why = lab.live?.whyUnavailable?.(await viewsOf(cluster, lab))
    return why === undefined ? [] : [[why]]
  }

  async #operate(line: string): Promise<ConsoleResponse['rows']> {
    const { lab } = this.#options
    const op = this.#parse(line)
    const outcome = await this.#lasting.operate(op)
    const diagnosis = outcome.type === 'ok' ? [] : await this.#diagnosis()
    return [[outcomeText(lab.views, op, outcome)], ...diagnosis]
  }

  #parse(line: string): unknown {
    const { client, lab } = this.#options
    try {
      return lab.views.console.parse(line, client.nodes)
    } catch (error) {
      const reason = messageOf(error)
      throw new Refusal('bad-operation', `${reason} ('help' lists what else can be typed here.)`)
    }
  }

  /** Resolves the roles among the arguments to node ids. */
  async #namesOf(words: readonly string[]): Promise<readonly string[]> {
    const { cluster, lab } = this.#options
    const { roles } = labFor(lab, cluster.scenario)
    return Promise.all(
      words.map(async (word) => {
        if (!roles.includes(word)) return word
        const holder = await holderOf(cluster, lab, word)
        if (holder === undefined) throw new Refusal('no-holder', `Nobody is ${word} now.`)
        return holder
      }),
    )
  }

  async #logRows(id: string): Promise<ConsoleResponse['rows']> {
    const path = this.#options.cluster.logOf(id)
    const lines = await lastLines(path, logLinesShown)
    return [...lines.map((line) => [line]), [lines.length === 0 ? `Nothing in ${path}.` : path]]
  }

  #help(): readonly (readonly string[])[] {
    const { console } = this.#options.lab.views
    const operations = console.examples.map((example) => [
      example,
      console.verbs?.[consoleWords(example)[0] ?? ''] ?? 'an example of an operation',
    ])
    return [...operations, ...Object.values(this.#commands).map(({ usage, text }) => [usage, text])]
  }
}

function faultOf(name: string, [first = '', second = '']: readonly string[]): Fault {
  switch (name) {
    case 'kill':
      return { do: 'crash', node: first }
    case 'restart':
      if (second !== '' && second !== 'wipe') {
        throw new Refusal('usage', `Write it as: restart ${first} wipe`)
      }
      return { do: 'restart', node: first, ...(second === 'wipe' ? { wipe: true } : {}) }
    case 'stop':
    case 'pause':
    case 'resume':
    case 'isolate':
      return { do: name, node: first }
    case 'cut':
    case 'mend':
      return { do: name, from: first, to: second, both: true }
    default:
      return { do: 'heal' }
  }
}

/** A hint on how to undo a fault. */
function hintOf(fault: Fault): string {
  if (fault.do === 'crash' || fault.do === 'stop') return ` 'restart ${fault.node}' brings it back.`
  if (fault.do === 'pause') return ` 'resume ${fault.node}' resumes it.`
  return fault.do === 'isolate' ? " 'heal' brings it back." : ''
}
