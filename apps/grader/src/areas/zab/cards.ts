import type { ChallengeCard } from '../../card.ts'

const vote = `
type Vote = { server: string; epoch: number; zxid: { epoch: number; counter: number } }
`

export const zabVote: ChallengeCard = {
  id: 'zab-vote',
  area: 'zab',
  lessons: ['zab-election', 'zab-recovery'],
  pictures: ['boxes', 'logs'],
  goals: [
    { id: 'recent', is: 'safety' },
    { id: 'ends', is: 'progress' },
  ],
  starter: `${vote}
export function isBetterVote(vote: Vote, than: Vote): boolean {
  return false
}`,
  solution: `${vote}
export function isBetterVote(vote: Vote, than: Vote): boolean {
  if (vote.epoch !== than.epoch) return vote.epoch > than.epoch
  if (vote.zxid.epoch !== than.zxid.epoch) return vote.zxid.epoch > than.zxid.epoch
  if (vote.zxid.counter !== than.zxid.counter) return vote.zxid.counter > than.zxid.counter
  return vote.server > than.server
}`,
  words: {
    en: {
      title: 'ZAB: which vote is better?',
      summary: 'Order the votes of ZooKeeper’s leader election.',
      task: [
        'Each server first votes for itself, and switches to every better vote that it hears. A server leads once a majority votes for it.',
        'A vote names a server, the `epoch` in which that server last led or followed, and the `zxid` of its last transaction. Write the comparison.',
      ],
      goals: {
        recent: 'The server with the most recent history wins',
        ends: 'The election ends, also among equal histories',
      },
      comment: ['Is `vote` strictly better than `than`?'],
      hints: [
        'The counter of a zxid starts again in every epoch.',
        'A server can join a new epoch before that epoch has any transaction. Its history is then more recent than a longer one of an old epoch.',
        'All servers must break a tie in the same way.',
      ],
      explanation:
        'The epoch comes first, then the zxid, and last the name. A higher zxid of a server in an old epoch may be a transaction that the newer epoch has already discarded. Any fixed order of the names breaks the tie.',
    },
    zh: {
      title: 'ZAB：哪张选票更好？',
      summary: '为 ZooKeeper Leader 选举中的选票排序。',
      task: [
        '每台服务器先投给自己，一听到更好的选票就改投。得到多数票的服务器成为 Leader。',
        '选票包含一台服务器、它最近一次领导或跟随时的 epoch，以及它最后一个事务的 `zxid`。请写出比较规则。',
      ],
      goals: { recent: '历史最新的服务器获胜', ends: '即使历史相同，选举也能结束' },
      comment: ['`vote` 严格优于 `than` 吗？'],
      hints: [
        'zxid 的计数器在每个 epoch 都从头开始。',
        '服务器可以在新 epoch 还没有任何事务时就加入它。这时它的历史比旧 epoch 里更长的历史还要新。',
        '所有服务器必须用同一种方式打破平局。',
      ],
      explanation:
        '先比较 epoch，再比较 zxid，最后比较名字。旧 epoch 的服务器即使 zxid 更大，那也可能是已被新 epoch 丢弃的事务。名字按任何固定的顺序排列都能打破平局。',
    },
  },
}

/** @public Read by the generator of `src/cards.ts`, which lists easier areas first. */
export const difficulty = 5

export const cards: readonly ChallengeCard[] = [zabVote]
