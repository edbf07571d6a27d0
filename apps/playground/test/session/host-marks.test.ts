import { hostMarks } from '@lockstep/host'
import type { TraceEvent } from '@lockstep/process'
import { expect, test } from 'vitest'
import { labs } from '../../src/areas.ts'

const step = { row: 0, step: 0, at: 0, cause: -1, value: 0, node: 'n1' }
const hangUp: TraceEvent = { ...step, kind: 'hang-up', peer: 'n2', name: '', data: undefined }

test.each(labs)('the stage of $name copes with the marks of the host', ({ views }) => {
  for (const name of [...hostMarks, 'a mark of a later release']) {
    for (const data of [undefined, { peer: 'n2' }]) {
      const mark: TraceEvent = { ...step, kind: 'mark', peer: undefined, name, data }
      const said = [views.sentence(mark) ?? '', views.tell([mark]), views.tell([hangUp, mark])]
      expect(said.join(' ')).not.toContain('undefined')
    }
  }
})
