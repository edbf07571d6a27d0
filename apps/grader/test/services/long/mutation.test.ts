import { expect, test } from 'vitest'
import { challengeOf, graded } from '../../graded.ts'
import { mutantsOf } from '../mutants.ts'
import { safeMutants } from '../safe-mutants.ts'

const safe = Object.entries(safeMutants).flatMap(([id, groups]) =>
  mutantsOf(challengeOf(id).solution)
    .filter(({ name }) => groups.some(([, ...names]) => names.includes(name)))
    .map((mutant) => ({ id, ...mutant })),
)

test.for(safe)(
  'the safe mutant $name of $id passes every generated scenario',
  async ({ id, code }) => {
    expect((await graded(id, code, 0)).result).toBe('passed')
  },
)
