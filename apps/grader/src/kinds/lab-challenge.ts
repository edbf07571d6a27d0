import { type Lab, parseScenario } from '@lockstep/sim'
import * as v from 'valibot'
import { SubmissionError } from '../answer/submission-error.ts'
import type { Program } from '../answer/program.ts'
import type { ChallengeCard } from '../card.ts'
import type { Challenge } from '../challenge.ts'
import { furtherSeeds } from '../extended/samples.ts'
import type { ExtendedRuns } from '../grading/extended-search.ts'
import { withErrorReporting } from './error-reporting.ts'

const lab = v.object({ name: v.string(), processes: v.function(), client: v.function() })
const seeds = 100

/** A challenge whose submission is a complete lab file, with its own clients and checkers. */
export function labChallenge(card: ChallengeCard): Challenge {
  return {
    ...card,
    runsOf: (program): ExtendedRuns => {
      const own = labIn(program)
      const safe = own.experiments.filter(({ expect }) => expect.is === 'holds')
      const seeded = [parseScenario(own.scenario, [own])]
      return {
        trials: safe.map(({ scenario }) => ({ scenario: parseScenario(scenario, [own]) })),
        seeded,
        strategies: () => [furtherSeeds(seeded, { hasSolution: false })],
        seeds,
      }
    },
    callsOf: () => [],
    labOf: (program) => withErrorReporting(labIn(program), program),
  }
}

function labIn(program: Program): Lab {
  const found = program.load('default')
  if (v.is(lab, found)) return found as unknown as Lab
  throw new SubmissionError({ say: 'no-lab' })
}
