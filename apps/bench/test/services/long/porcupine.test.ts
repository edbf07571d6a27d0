import { findProgram, isAvailable } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { benchPorcupine } from '../../../src/checkers/porcupine.ts'

const hasGo = isAvailable('go', findProgram('go') !== undefined, 'Install Go 1.27 or later.')

test.skipIf(!hasGo)(
  "the checker agrees with Porcupine, and with the verdicts that Porcupine's own tests expect",
  async () => {
    expect(await benchPorcupine(1)).toMatchObject([
      { model: 'keyValue', histories: 102, violated: 79, undecided: 0 },
      { model: 'plain', histories: 102, violated: 79 },
      { model: 'keyValueWithAppend', histories: 6, violated: 3, undecided: 0 },
      { model: 'plain', histories: 6, violated: 3 },
      ...Array.from({ length: 4 }, () => [
        { model: 'keyValue', violated: 0, undecided: 0 },
        { model: 'plain', violated: 0 },
      ]).flat(),
    ])
  },
  300_000,
)
