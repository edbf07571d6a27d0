import { expect, test } from 'vitest'
import { labNamed } from '../../../src/areas.ts'
import { Keyframes } from '../../../src/live/keyframes.ts'
import { situationAt } from '../../../src/page/lab/sentence/situation.ts'
import { LiveRecord } from '../../../src/page/run/live-record.ts'
import { columns, type Row } from '../rows.ts'

/** A live run in which n1 dies after 2 s. The client asks once a second, and from then on gets no answer. */
function rowsOf(second: number): readonly Row[] {
  const at = 1e6 * second
  return [
    ...(second === 0 ? [{ kind: 'start', at, node: 'n1', value: 1 } as const] : []),
    ...(second === 2 ? [{ kind: 'crash', at, node: 'n1' } as const] : []),
    { kind: 'invoke', at, node: 'c1', value: second },
    { kind: second < 2 ? 'ok' : 'info', at: at + 1000, node: 'c1', value: second },
  ]
}

test('an outage and its fault keep their times when the page drops the old rows of a live run', () => {
  const scenario = { ...labNamed('raft').scenario }
  const record = new LiveRecord({
    world: 'live',
    scenario,
    link: '',
    nodes: ['n1'],
    clients: ['c1'],
    epoch: '',
  })
  const keyframes = new Keyframes()
  let length = 0
  for (let second = 0; second < 20; second++) {
    const message = { type: 'rows', rows: columns(rowsOf(second), length) } as const
    length += message.rows.at.length
    keyframes.observe(message)
    record.add(message)
    if (second % 4 === 3) record.addKeyframe(keyframes.take())
    record.catchUp()
    const { run } = record.shown
    const now = situationAt(run, { row: run.length - 1, at: run.end })
    if (second <= 2) continue
    expect(now).toMatchObject({
      faults: [{ is: 'down', nodes: ['n1'], since: 2e6 }],
      service: { is: 'blocked', since: 2e6 },
    })
  }
  expect(record.shown.run.start).toBeGreaterThan(10e6)
})
