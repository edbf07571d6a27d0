import { describe, test } from 'vitest'
import { casesOf } from '../../../../test/flaws/cases.ts'
import { txLab } from '../../src/lab/lab.ts'
import { rareMarks } from '../../src/lab/reports.ts'

const survives = ['crash', 'stop', 'pause', 'partition', 'clock', 'lose-disk'] as const

describe('the lab of the transactions', () => {
  test.each(casesOf(txLab, { rareMarks, survives, flawRuns: 40 }))(
    '$name',
    ({ run }) => run(),
    600_000,
  )
})
