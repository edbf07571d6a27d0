import { fc, test as property } from '@fast-check/vitest'
import { describe, expect, test } from 'vitest'
import { Program } from '../../src/challenges/answer/program.ts'
import { readGraderMessage } from '../../src/challenges/grading/report-schema.ts'
import { challengeOf, graded } from './graded.ts'

const fence = (body: string) =>
  `export function mayPass(highest: number, token: number) {\n${body}\n}`
const server = (body: string) =>
  `export function node(self) {\nself.on('Increment', async () => {\n${body}\n})\n}`

describe('code that cannot be graded gets a message on its line', () => {
  test.for([
    ['lock-fence', fence('return token >='), 'syntax', 3],
    ['lock-fence', fence('const a: number[] = []\nreturn a[0].b'), 'threw', 3],
    ['lock-fence', fence('throw 1'), 'threw', undefined],
    ['lock-fence', fence('return mayPass(highest, token)'), 'threw', expect.any(Number)],
    ['lock-fence', fence('for (var i = 0; i < 10;) {\n}'), 'endless-loop', 2],
    ['lock-fence', fence('return （true）'), 'syntax', 2],
    ['lock-fence', fence('\nwhile (true);'), 'endless-loop', 3],
    [
      'lock-fence',
      fence('try { do {} while (1) } catch {}\nreturn token >= highest'),
      'endless-loop',
      2,
    ],
    ['lock-fence', fence('return Math.random() < Math.max(1, 2)'), 'impure', 2],
    ['lock-fence', fence('return new Date() > 0'), 'impure', 2],
    ['lock-fence', fence('\nreturn token - highest'), 'wrong-type', 3],
    ['lock-fence', `// mayPass\n${fence('token >= highest')}`, 'wrong-type', 2],
    ['lock-fence', fence('return true').replace('function', 'async function'), 'wrong-type', 2],
    ['lock-fence', fence('return true').replace('export ', ''), 'not-exported', 1],
    ['lock-fence', `import fs from 'node:fs'\n${fence('return fs.x')}`, 'unknown-module', 1],
    ['lock-fence', ' '.repeat(100_001), 'too-long', undefined],
    // The library around this rule is asynchronous, and swallows errors.
    ['tx-tcc-try', 'export const onTry = () => {\nthrow new Error("no") }', 'threw', 2],
    ['at-most-once', server('await self.sleep(1)\nnull.x'), 'threw', 4],
    ['at-most-once', server("return 'one'"), 'wrong-type', 3],
    ['at-most-once', server('return new Map()'), 'threw', undefined],
    ['at-most-once', server("self.send('n9', 'Hi')"), 'threw', 3],
    ['at-most-once', server("for (;;) self.send('n1', 'Hi')"), 'threw', 3],
    ['at-most-once', server("self.durable('a', []).value.push(1)"), 'threw', 3],
    ['at-most-once', server('setTimeout(() => {})'), 'impure', 3],
    ['at-most-once', 'export function node() {}', 'threw', undefined],
    ['blank', 'export default 1', 'no-lab', undefined],
  ] as const)('%s: %j', async ([id, code, say, line]) => {
    const { result, note } = await graded(id, code, 1)
    expect([result, note?.fact.say, note?.line]).toEqual(['error', say, line])
  })
})

test('a protocol that never comes to rest is ended', async () => {
  const { result, note } = await graded(
    'at-most-once',
    "export function node(self) { self.on('Increment', () => {}); self.on('Hi', () => self.send('n1', 'Hi')); self.send('n1', 'Hi') }",
  )
  expect([result, note?.fact.say]).toEqual(['no-progress', 'restless'])
})

test('variables of the module do not outlive a crash, and others are noticed', async () => {
  const { solution } = challengeOf('unique-ids')
  const counting = (place: string) =>
    `let own = 0\nexport const node = (self) => self.on('Next', () => ${place}++ % 1e5)`
  expect((await graded('unique-ids', counting('own'), 0)).result).toBe('unsafe')
  const shared = await graded(
    'unique-ids',
    `globalThis.counted ??= 0\n${counting('globalThis.counted')}`,
    0,
  )
  Reflect.deleteProperty(globalThis, 'counted')
  expect(shared.note?.fact.say).toBe('not-deterministic')
  expect(
    (await graded('unique-ids', `console.log('up', { a: 1 })\n${solution}`, 0)).output,
  ).toContain('up { a: 1 }')
})

test('a failure that a seed finds is shrunk, and keeps its nodes', async () => {
  const code = challengeOf('causal-delivery').solution.replace(
    'if (delivered.includes(value)) return',
    '',
  )
  const { found, recording } = await graded('causal-delivery', code)
  expect(recording?.steps).toBeLessThan((found?.steps ?? 0) / 2)
  expect(recording?.nodes).toHaveLength(3)
})

test('a run that a checker cannot decide is no pass', async () => {
  const unsure = "{ name: 'x', judge: () => ({ is: 'unknown', by: 'x', text: 'too long' }) }"
  const { note } = await graded(
    'blank',
    challengeOf('blank').starter.replace('[uniqueAnswers]', `[${unsure}]`),
  )
  expect(note?.fact).toEqual({ say: 'undecided', text: 'too long' })
})

test('long loops, labels, generators and loops that wait are not endless', async () => {
  const loops = `async function* ticks() { while (true) yield await self.sleep(50) }
void (async () => { for await (const _ of ticks()); })()
outer: for (let i = 0; i < 10_000; i++) for (const _ of [1, 2]) continue outer
const state =`
  const code = challengeOf('at-most-once').solution.replace('const state =', loops)
  expect((await graded('at-most-once', code, 2)).result).toBe('passed')
})

test('the blank challenge runs its own checkers', async () => {
  const { starter } = challengeOf('blank')
  expect((await graded('blank', starter, 5)).result).toBe('passed')
  expect(await graded('blank', starter.replace('await self.sync()', ''))).toMatchObject({
    result: 'unsafe',
    verdict: { by: 'uniqueness' },
  })
})

/** Statements with loops and returns in every spelling, and comments between their parts. */
const { statement } = fc.letrec<{ statement: string }>((tie) => {
  const gap = fc.constantFrom(' ', '', ' /* return */ ')
  const inner = tie('statement')
  return {
    statement: fc.oneof(
      { maxDepth: 4 },
      fc.constantFrom(
        'n++;',
        'n += [1, 2].map((x) => x * n).length;',
        'n += (() => ({ a: 1 }))().a;',
        'n += `${(() => 2)()}`.length;',
        'n += (() => { return\n1 })() ?? 3;',
        ';',
      ),
      fc.tuple(gap, gap).map(([a, b]) => `if (n > 9) return${a}(n++, n)${b};`),
      fc.tuple(gap, inner).map(([a, body]) => `for (const _ of [1, 2])${a}${body}`),
      fc.tuple(gap, inner).map(([a, body]) => `while (n++ % 3 === 1 && n < 50)${a}${body}`),
      fc.tuple(gap, inner).map(([a, body]) => `do ${a}${body}${a} while (false);`),
      fc.array(inner, { maxLength: 3 }).map((all) => `{${all.join('\n')}}`),
    ),
  }
})

property.prop([statement])('probes change no result, and name the line of the return', (body) => {
  const plain = `let n = 1\n${body}\nreturn n`
  const program = new Program(`export function f() { ${plain} }`)
  // oxlint-disable-next-line no-implied-eval -- The same code without probes is the model.
  expect(program.loadFunction('f')()).toBe(new Function(plain)())
  expect(plain.split('\n')[(program.returnLine ?? 0) - 1]).toContain('return')
})

describe('what a sandbox sends', () => {
  property.prop([fc.oneof(fc.anything(), fc.json())])(
    'is refused unless it is a message',
    (data) => {
      expect(readGraderMessage(data)).toBeUndefined()
    },
  )

  test.for([
    ['"cause":[-1,', '"cause":[5,'],
    ['"rows":[{"from":0', '"rows":[{"from":7'],
    ['"shape":"circle"', '"shape":"<img>"'],
  ])('loses its picture if %s becomes %s', async ([from = '', to = '']) => {
    const sent = JSON.stringify({ report: await graded('at-most-once', server('return 5')) })
    expect(readGraderMessage(sent)).toHaveProperty('report.recording')
    const read = readGraderMessage(sent.replace(from, to))
    expect(read).toMatchObject({ isPictureLost: true, report: { result: 'unsafe' } })
    expect(read).not.toHaveProperty('report.recording')
  })
})
