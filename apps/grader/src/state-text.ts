import type { Fact } from '@lockstep/process'
import type { ClusterState, NodeState } from './grading/cluster-state.ts'
import { sayNote } from './sentences.ts'

/** A cluster's state in words, for the page and the terminal. */
interface StateText {
  readonly title: string
  readonly nodes: readonly {
    readonly title: string
    /** `isCurrent` marks a value that the node holds at that moment. */
    readonly lines: readonly {
      readonly time: string
      readonly text: string
      readonly isCurrent: boolean
    }[]
  }[]
}

/** Lists each node's writes and messages in the order of time. */
export function stateText({ at, reply, nodes }: ClusterState, language: 'en' | 'zh'): StateText {
  const say = (fact: Fact): string => sayNote(fact, language)
  const time = timeOf(at)
  return {
    title: say(reply ? { say: 'state-at-reply', time, reply } : { say: 'state-at-verdict', time }),
    nodes: nodes.map((node) => ({
      title: node.isDown ? say({ say: 'state-down', node: node.id }) : node.id,
      lines: [
        ...remarksOn(node).map((fact) => ({ time: '', text: say(fact), isCurrent: false })),
        ...eventsOf(node).map((one) => ({
          time: timeOf(one.at),
          text: say(one.fact),
          isCurrent: one.isCurrent,
        })),
      ],
    })),
  }
}

function remarksOn({ stored, omitted }: NodeState): readonly Fact[] {
  return [
    ...(stored.length === 0 ? [{ say: 'state-no-writes' }] : []),
    ...(omitted.writes > 0 ? [{ say: 'state-more-writes', count: omitted.writes }] : []),
    ...(omitted.messages > 0 ? [{ say: 'state-more-messages', count: omitted.messages }] : []),
  ]
}

function eventsOf({ stored, sent }: NodeState) {
  const writes = stored.map(({ at, name, value, status }) => ({
    at,
    fact: { say: `state-${status}`, name, value },
    isCurrent: status === 'synced' || status === 'unsynced',
  }))
  const messages = sent.map(({ at, message, to, undelivered }) => {
    const say = undelivered.length === 0 ? 'state-sent' : 'state-undelivered'
    return {
      at,
      fact: { say, message, to: to.join(', '), who: undelivered.join(', ') },
      isCurrent: false,
    }
  })
  return [...writes, ...messages].toSorted((one, other) => one.at - other.at)
}

function timeOf(at: number): string {
  return `${Math.round(at / 1_000)} ms`
}
