import { test } from 'vitest'
import { runsIn } from '../../../apps/playground/src/page/lab/design/shipped-table.ts'
import { expectCurrent, shippedTableOf } from '../../designs/expect-current.ts'
import { labsWithTable } from '../../designs/shipped.ts'

test.for(labsWithTable)(
  'the shipped table of $name has all results that the code gives',
  { timeout: 3_600_000 },
  (lab) => expectCurrent(lab, runsIn(shippedTableOf(lab))),
)
