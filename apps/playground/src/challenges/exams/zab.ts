import { answersDespiteFaults, type Scenario } from '@lockstep/sim'
import { zabLab, zabLabWith } from '@lockstep/zab/lab'
import { zabVote } from '../cards/zab.ts'
import { type Challenge, lessonTrial, type Trial } from '../challenge.ts'
import { resultTypes } from '../kinds/result-type.ts'
import { combinations, ruleChallenge } from '../kinds/rule-challenge.ts'
import { whyVote } from '../reasons/zab.ts'

interface Vote {
  readonly server: string
  readonly epoch: number
  readonly zxid: { readonly epoch: number; readonly counter: number }
}
type Rule = (vote: Vote, than: Vote) => boolean

const servers = ['n1', 'n2', 'n3']
const votes: readonly Vote[] = combinations(servers, [1, 2, 3], [1, 2], [1, 9, 2 ** 31])
  .filter(([, epoch, ofLast]) => ofLast <= epoch)
  .map(([server, epoch, ofLast, counter]) => ({ server, epoch, zxid: { epoch: ofLast, counter } }))

function missed(vote: Vote, than: Vote, isBetter: boolean, rule: Rule): string | undefined {
  const lead =
    vote.epoch - than.epoch ||
    vote.zxid.epoch - than.zxid.epoch ||
    vote.zxid.counter - than.zxid.counter
  if (lead < 0) return isBetter ? 'recent' : undefined
  if (lead > 0) return isBetter ? undefined : 'ends'
  if (vote.server === than.server) return isBetter ? 'ends' : undefined
  // Any order of the names breaks a tie.
  const isCircle = servers.some(
    (server) => isBetter && rule(than, { ...vote, server }) && rule({ ...vote, server }, vote),
  )
  return isBetter === rule(than, vote) || isCircle ? 'ends' : undefined
}

function firstDifference(vote: Vote, than: Vote): keyof typeof whyVote {
  if (vote.epoch !== than.epoch) return 'epoch'
  if (vote.zxid.epoch !== than.zxid.epoch) return 'zxidEpoch'
  if (vote.zxid.counter !== than.zxid.counter) return 'counter'
  return vote.server === than.server ? 'nothing' : 'server'
}

/** The first election. It is short, because one that never ends has many steps. */
function equalHistories(): Trial {
  const trial = lessonTrial(zabLab, 'zab-election', answersDespiteFaults())
  const { scenario } = trial
  return {
    ...trial,
    scenario: { ...scenario, work: { ...scenario.work, timeoutMs: 300 }, quietMs: 0 },
  }
}

/** The old leader has the highest zxid, and meets a server that has joined a newer epoch without it. */
function discardedTransaction(): Trial {
  const { scenario } = lessonTrial(zabLab, 'zab-surplus')
  const faults: Scenario['faults'] = [
    { do: 'partition', groups: [['n3'], ['n1', 'n2']], at: 414, for: 800 },
    { do: 'crash', node: 'n2', at: 1_200 },
  ]
  return { scenario: { ...scenario, faults } }
}

const stormy: Scenario = {
  ...zabLab.scenario,
  work: { clients: 3, operations: 15, thinkMs: 200, timeoutMs: 4_000 },
  faults: { everyMs: 150, kinds: { crash: 2, isolate: 2, partition: 1 }, settings: false },
  healMs: 1_500,
  quietMs: 500,
}

export const zabChallenges: readonly Challenge[] = [
  ruleChallenge<readonly [vote: Vote, than: Vote], boolean>(zabVote, {
    rule: 'isBetterVote',
    returns: resultTypes.boolean,
    lab: (rule) =>
      zabLabWith({
        isBetterVote: (vote, than) =>
          rule(
            { server: vote.leader, epoch: vote.epoch, zxid: vote.zxid },
            { server: than.leader, epoch: than.epoch, zxid: than.zxid },
          ),
      }),
    inputs: combinations(votes, votes),
    missed: ([vote, than], isBetter, rule) => missed(vote, than, isBetter, rule),
    why: ([vote, than]) => whyVote[firstDifference(vote, than)],
    trials: [
      equalHistories(),
      lessonTrial(zabLab, 'zab-surplus'),
      discardedTransaction(),
      lessonTrial(zabLab, 'zab-epoch-before-history'),
    ],
    seeded: [stormy],
    seeds: 60,
  }),
]
