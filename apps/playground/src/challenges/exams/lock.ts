import { lockLab, lockLabWith } from '@lockstep/lock/lab'
import { answersDespiteFaults, type Scenario, swarmScenario } from '@lockstep/sim'
import { lockFence, lockLease } from '../cards/lock.ts'
import { type Challenge, lessonTrial } from '../challenge.ts'
import { resultTypes } from '../kinds/result-type.ts'
import { combinations, ruleChallenge } from '../kinds/rule-challenge.ts'

const whereItShows = (flaw: string): Scenario => ({ ...swarmScenario(lockLab, [flaw]), flaws: [] })

const turns = lessonTrial(lockLab, 'lock-turns', answersDespiteFaults())
/** Redis makes tokens of microseconds. */
const tokens = [0, 1, 2, 3, 10, 1_767_225_600_310_000, 1_767_225_600_310_001]

/** Clocks count whole milliseconds. The reader need not think of that. */
const roundingMs = 2
/** The store's clock may run this much faster than the holder's. */
const rateMax = 1.01
const usedShareMin = 0.8

export const lockChallenges: readonly Challenge[] = [
  ruleChallenge<readonly [highest: number, token: number], boolean>(lockFence, {
    rule: 'mayPass',
    returns: resultTypes.boolean,
    lab: (mayPass) => lockLabWith({ seats: { mayPass } }),
    inputs: combinations(tokens, tokens.slice(1)),
    missed: ([highest, token], passes) => {
      if (token < highest) return passes ? 'fenced' : undefined
      return passes ? undefined : 'holder'
    },
    trials: [turns, lessonTrial(lockLab, 'lock-pause')],
    seeded: [whereItShows('fence-ignored'), whereItShows('fence-only-on-writes')],
    seeds: 40,
  }),
  ruleChallenge<readonly [askedAt: number, answeredAt: number, ttl: number], number>(lockLease, {
    rule: 'heldUntil',
    returns: resultTypes.number,
    lab: (rule) => lockLabWith({ lock: { heldUntil: (...times) => rule(...times) - roundingMs } }),
    inputs: combinations([0, 5_000], [0, 1, 40, 300], [150, 400, 30_000, 3_600_000]).map(
      ([askedAt, delay, ttl]) => [askedAt, askedAt + delay, ttl],
    ),
    missed: ([askedAt, answeredAt, ttl], until) => {
      // A lock that ends before its reply has come is never used, whenever it ends.
      const used = Math.max(until, answeredAt)
      if (used > Math.max(askedAt + ttl / rateMax, answeredAt) + 1e-6) return 'exclusive'
      return used < askedAt + ttl * usedShareMin - 1 ? 'useful' : undefined
    },
    trials: [
      turns,
      lessonTrial(lockLab, 'lock-late-answer'),
      { scenario: { ...whereItShows('drift-ignored'), seed: 1 } },
    ],
    seeded: [whereItShows('time-from-answer')],
    seeds: 40,
  }),
]
