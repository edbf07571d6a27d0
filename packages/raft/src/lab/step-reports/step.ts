import type { Fact, NodeId, TraceEvent } from '@lockstep/process'
import type { Mark } from '../../core/marks.ts'
import type { ClientReply, RaftMessage } from '../../core/messages.ts'
import type { Watch } from '../../store/messages.ts'
import { report } from '../reports.ts'

/** A message of this lab. */
export type LabMessage = RaftMessage | Watch

/** What is said of a step. Parts that do not apply are `undefined`. */
export type Said = readonly (Fact | undefined)[]

/** The events of one step, by what a sentence asks for. */
export class Step {
  readonly events: readonly TraceEvent[]
  readonly first: TraceEvent
  /** The participant that acts. */
  readonly node: NodeId

  constructor(events: readonly [TraceEvent, ...TraceEvent[]]) {
    this.events = events
    this.first = events[0]
    this.node = String(this.first.node)
  }

  /** What the event list says about a mark of this step. */
  marked(...names: readonly Mark[]): Fact | undefined {
    const mark = this.events.find(
      ({ kind, name }) => kind === 'mark' && names.includes(name as Mark),
    )
    return mark && report(mark)
  }

  /** The last mark that the event list tells. */
  get lastMark(): Fact | undefined {
    const marks = this.events.filter(({ kind }) => kind === 'mark')
    return marks.map(report).findLast((fact) => fact !== undefined)
  }

  /** What the node sent, and to whom. Of several messages, the last that `isMeant`. */
  sent<Type extends LabMessage['type']>(
    type: Type,
    isMeant: (message: Sent<Type>['message']) => boolean = () => true,
  ): Sent<Type> | undefined {
    const sent = this.events.flatMap(({ kind, name, peer, data }) => {
      const message = data as Sent<Type>['message']
      return kind === 'send' && name === type && isMeant(message)
        ? [{ message, to: `${peer}` }]
        : []
    })
    const last = sent.at(-1)
    return last && { message: last.message, peers: [...new Set(sent.map(({ to }) => to))] }
  }

  /** The commit of this step, if it has applied an operation of a client. */
  get commit(): Fact | undefined {
    const answered = this.events.filter(
      ({ kind, name, data }) =>
        kind === 'send' &&
        name === 'ClientReply' &&
        ['applied', 'opened', 'changed'].includes((data as ClientReply).result.type),
    )
    const clients = [...new Set(answered.map(({ peer }) => String(peer)))]
    return clients.length === 0
      ? undefined
      : { say: 'commits-and-answers', node: this.node, clients }
  }
}

/** Messages of one type that left in one step. */
interface Sent<Type> {
  readonly message: Extract<LabMessage, { readonly type: Type }>
  readonly peers: readonly NodeId[]
}
