import { expect, test } from 'vitest'
import { sayNote, timelineOf } from '../../src/index.ts'
import { challengeOf, graded, gradedIn } from '../graded.ts'
import { edited, node } from './edited.ts'
import { rpc } from './other-styles.ts'

const wrapping = node(`const boot = self.durable('boot', 0)
boot.set(boot.value + 1)
const ready = self.sync()
let sequence = 0
self.on('Next', () => ready.then(() => boot.value * 2048 + self.nodes.indexOf(self.id) * 256 + (sequence++ & 255)))`)
const volatile = edited(
  'reliable-broadcast',
  'has no disk',
  /self\.durable.*/,
  '{ value: [], set(next) { this.value = next } }',
)

test.for([
  [edited('unique-ids', 'has no sync', 'await self.sync()', ''), /had not synced/],
  [['at-most-once', 'writes twice', rpc({ twoValues: true })], /between two writes/],
  [volatile, /lost its memory/],
  [
    edited('at-most-once', 'takes an old request for a new one', 'seq > (last', 'seq !== (last'),
    /delayed/,
  ],
  [edited('causal-delivery', 'sends once', 'self.ask(', 'self.send('), /were lost/],
  [
    edited('unique-ids', 'reads after the wait', 'return number *', 'return issued.value *'),
    /overlap/,
  ],
  [['unique-ids', 'wraps around', wrapping], /^none$/],
] as const)('the reason is one that the run bears out: case %#', async ([[id, , code], reason]) => {
  const { result, why } = await graded(id, code, 0)
  expect([result, why?.en ?? 'none']).toEqual(['unsafe', expect.stringMatching(reason)])
})

test('a lost value is shown from its acknowledgement over the crash to the read', async () => {
  const [id, , code] = volatile
  const report = await graded(id, code, 0)
  expect(
    timelineOf(report)
      .map(({ fact }) => sayNote(fact, 'en'))
      .join('\n'),
  ).toMatch(/^c1 sends Broadcast.*\nCrash of n1\nc1 is answered.*\nRestart of n1\nfinal sends Read/)
  expect(code.split('\n')[(report.note?.line ?? 0) - 1]).toContain("'Broadcast'")
})

test('a crash that only interrupts a write is a trigger, and the disks show the mistake', async () => {
  const [id, , code] = edited(
    'abd-register',
    'skips the write-back when all times are equal',
    /const copy = await newest\(\)\n.*/,
    `const copies = await self.quorum('Get')
    const copy = copies.reduce((a, b) => (isNewer(b, a) ? b : a))
    if (copies.some(({ time }) => time !== copy.time)) await self.quorum('Put', copy)`,
  )
  const { why, state } = await graded(id, code, 0)
  expect(why?.en).toMatch(/only the trigger/)
  expect(new Set(state?.nodes.map(({ stored }) => stored.at(-1)?.value))).toEqual(
    new Set(['{ time: 1, value: 4 }', '{ time: 1, value: 5 }']),
  )
})

test('the run of a rule shows its wrong call and its faults, in both languages', async () => {
  const code = challengeOf('lock-fence').starter
  const events = timelineOf(await graded('lock-fence', code, 0))
  expect(events.map(({ fact }) => fact.say)).toEqual(
    expect.arrayContaining(['returned', 'event-pause']),
  )
  for (const { fact } of events) expect(sayNote(fact, 'zh')).toMatch(/\p{Script=Han}/u)
})

test("a teacher's story is told only if the answer passes without the faults", async () => {
  const why = { en: 'The node restarts' }
  const reasonFor = async (code: string) =>
    (
      await gradedIn('unique-ids', code, ({ trials }) => ({
        trials: trials
          .filter(({ scenario }) => JSON.stringify(scenario).includes('stall'))
          .map((one) => ({ ...one, why })),
        seeded: [],
        seeds: 0,
      }))
    ).why
  expect(await reasonFor(edited('unique-ids', '', 'await self.sync()', '')[2])).toEqual(why)
  expect(await reasonFor(wrapping)).toBeUndefined()
})
