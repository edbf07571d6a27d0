import { casesOf } from '@lockstep/testing/lab-cases'
import { describe, it } from 'vitest'
import { idLab } from '../../src/lab/lab.ts'

const survives = ['crash', 'stop', 'pause', 'partition', 'clock', 'lose-disk'] as const

describe('the lab of the ids', () => {
  it.each(casesOf(idLab, { survives }))('$name', ({ run }) => run(), 600_000)
})
