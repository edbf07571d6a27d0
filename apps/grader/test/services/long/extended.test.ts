import { describe } from 'vitest'
import { answers } from '../../answers.ts'
import { challengeOf } from '../../graded.ts'
import type { Answer } from '../edited.ts'
import { rightAnswersPass, wrongAnswersFail } from '../extended-cases.ts'
import { carelessKeys, leased, rareFailures, segments, slowGossip } from '../rare-failures.ts'
import { unusualStructures } from '../unusual-structures.ts'

const isLong = process.env['LOCKSTEP_LONG'] === '1'

describe.for(isLong ? [1, 2, 3] : [1])('from seed %i', (seed) => {
  wrongAnswersFail([...carelessKeys, ...rareFailures], seed)
})

const right: readonly Answer[] = [
  ...answers.flatMap(({ id, unusual }): Answer[] => [
    [id, 'is the solution', challengeOf(id).solution],
    [id, 'is unusual', unusual],
  ]),
  ...unusualStructures,
  slowGossip,
  leased('request'),
  segments('while'),
]

rightAnswersPass(right, isLong ? 100_000 : 20_000)
