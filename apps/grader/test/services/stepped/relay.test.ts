import { describe, expect, test } from 'vitest'
import { gradeProgram, sayNote } from '../../../src/index.ts'

describe.concurrent('a program that breaks the protocol is told how', () => {
  test.for([
    ['while read line; do echo hello; echo; done', /^n1 printed hello, .* logs belong on stderr/],
    ['tac', /did not end a step with an empty line within 1 s: .* flush stdout/],
    ['read line; echo; read line; echo oops >&2; exit 3', /code 3: oops\. n2 was handling \{/],
  ] as const)('%s', async ([script, said]) => {
    const stepTimeoutMs = script === 'tac' ? 1_000 : 100_000
    const command = ['sh', '-c', script] as const
    const { result, note } = await gradeProgram({
      id: 'unique-ids',
      firstSeed: 1,
      command,
      stepTimeoutMs,
    })
    expect([result, note && sayNote(note.fact, 'en')]).toEqual([
      'error',
      expect.stringMatching(said),
    ])
  })
})
