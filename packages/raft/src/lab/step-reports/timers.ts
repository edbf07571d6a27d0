import { sentFact } from './sent.ts'
import type { Said, Step } from './step.ts'

/** What a node does because one of its timers has fired, or because its disk has synced a write. */
export function wokenFacts(step: Step): Said {
  const { node, first, commit } = step
  if (first.kind === 'sync')
    return commit === undefined ? [sentFact(step)] : [{ say: 'synced', node }, commit]
  switch (first.name) {
    case 'election':
    case 'early election':
      return electionFacts(step)
    case 'heartbeat':
      if (step.marked('heard no majority') !== undefined) return [{ say: 'loses-quorum', node }]
      return [step.marked('found its disk stalled'), sentFact(step)]
    case 'commit': {
      const news = step.sent('AppendEntries')
      return [
        news && { say: 'announces-commit', node, peers: news.peers, index: news.message.commit },
      ]
    }
    default:
      return [step.lastMark ?? sentFact(step)]
  }
}

function electionFacts({ node, first, lastMark }: Step): Said {
  if (lastMark !== undefined) return [{ say: 'election-timeout', node }, lastMark]
  return [{ say: first.name === 'election' ? 'is-no-voter' : 'hears-leader-again', node }]
}
