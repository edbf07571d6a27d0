/** Reads the steps of a run at which a request or a fault can aim. */
import type { Milliseconds, NodeId } from '@lockstep/process'
import { finalReaderId, type Run } from '@lockstep/sim'

/** A write, a message to a server, a reply to a client, or a client's request. */
export interface Step {
  readonly is: 'write' | 'message' | 'reply' | 'request'
  readonly atMs: Milliseconds
  readonly node: NodeId
  /** The receiver. For a write it is the node itself. */
  readonly to: NodeId
  /** How many of them the node made at that instant. */
  readonly count: number
}

/** The steps before the heal, in order. Their names and data are left out, which differ between languages. */
export function stepsOf({ trace, clients, scenario }: Run): readonly Step[] {
  const steps = new Map<string, Step>()
  for (const { kind, at, node = '', peer = node } of trace.events()) {
    const atMs = at / 1_000
    if (atMs >= scenario.healMs) break
    if (kind !== 'append' && (kind !== 'send' || peer === node)) continue
    const sent = clients.includes(node) ? 'request' : clients.includes(peer) ? 'reply' : 'message'
    const key = `${at} ${node} ${peer}`
    const count = (steps.get(key)?.count ?? 0) + 1
    steps.set(key, { is: kind === 'append' ? 'write' : sent, atMs, node, to: peer, count })
  }
  return [...steps.values()]
}

/** When the last operation that began before the final reads ended. */
export function workEndMs({ history }: Run): Milliseconds {
  const last = history.findLast(({ client }) => !client.startsWith(finalReaderId))
  return Math.ceil((last?.at ?? 0) / 1_000)
}

/** When a node sent messages to other servers, while operations were in progress. */
export function roundsOf(run: Run, node: NodeId): readonly Milliseconds[] {
  const endMs = workEndMs(run)
  const sends = stepsOf(run).filter((one) => one.is === 'message' && one.node === node)
  return [...new Set(sends.map(({ atMs }) => atMs))].filter((atMs) => atMs < endMs)
}

/** When the client of the operation that was added last got its last reply, if that was sent before the heal. */
export function lastReplyMs(run: Run): Milliseconds | undefined {
  const [client = 0] = run.scenario.work.script.at(-1) ?? []
  return stepsOf(run).findLast(({ to }) => to === `c${client + 1}`)?.atMs
}

/** At most `count` elements, evenly spread. */
export function evenly<Element>(all: readonly Element[], count: number): readonly Element[] {
  const share = count / all.length
  return all.filter((_, at) => at === 0 || Math.floor(at * share) > Math.floor((at - 1) * share))
}
