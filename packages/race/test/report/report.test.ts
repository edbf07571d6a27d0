import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { raceFaults } from '../../src/file/settings.ts'
import { raceReportPage } from '../../src/report/page.ts'
import { raceReport } from '../../src/report/terminal.ts'
import { widthOf } from '../../src/report/width.ts'
import { en } from '../../src/report/words/en.ts'
import { zh } from '../../src/report/words/zh.ts'
import { coverage, results, unlockBeforeCommit, violation } from './results.ts'

const digits = fc.stringMatching(/^\d{1,8}$/)
const markup = ['<script>', '</span>', '<!--', '"', "'", '&lt;']
const controls = ['\u001b[2J', '\n', '\r', '\t', '\u0007', '\u009b', '\u202e', '\u2028']
const letters = [' ', 'x', '库存', '，', '😀', 'e\u0301', 'y'.repeat(70)]
const hostile = fc.string({ unit: fc.constantFrom(...markup, ...controls, ...letters) })
const options = fc.record({
  language: fc.constantFrom('en', 'zh'),
  width: fc.integer({ min: 40, max: 240 }),
})
const upTo = (count) => Array.from({ length: count }, (_, index) => index + 1)
const stepsIn = (text) => text.split(/^(?:Steps|执行步骤)$/m)[1]?.split('\n\n')[1]
const check = (text, holds) => fc.assert(fc.property(results(text), options, holds))

describe('for any result', () => {
  test('each step appears once and in order, folded or not, with the number that a breakpoint takes', async () => {
    let folds = 0
    await check(fc.constantFrom('x', 'y'), (result, given) => {
      const expected = upTo(result.finding?.steps.length ?? 0)
      const ids = raceReportPage(result, given).matchAll(/id="step-(\d+)"/g)
      expect(Array.from(ids, ([, number]) => Number(number))).toEqual(expected)
      const text = stepsIn(raceReport(result, given))
      const rows = expected.length > 0 ? [...text.matchAll(/^ {0,4}(\d+)(?:-(\d+))? /gm)] : []
      folds += rows.filter(([, , last]) => last).length
      expect(rows.flatMap(([, first, last = first]) => upTo(last).slice(first - 1))).toEqual(
        expected,
      )
    })
    expect(folds).toBeGreaterThan(0)
  })

  test("the service's texts add no element and no attribute to the page", async () => {
    await check(hostile, (result, given) => {
      const page = raceReportPage(result, { ...given, subject: result.requests[0] })
      const body = page.slice(page.indexOf('<header>'))
      const own =
        /<\/?(header|main|html|h[12]|p|b|i|div|span|section|ul|li|details|summary)( (class|style|id)="[\w :;()-]*")*>/g
      expect(body.replaceAll(own, '')).not.toMatch(/[<>"]|&(?!#\d+;)/)
      expect(body.match(/<span/g)?.length).toBe(body.match(/<\/span/g)?.length)
    })
  })

  test('no control character reaches the terminal, and no line is wider than it', async () => {
    await check(hostile, (result, given) => {
      const lines = raceReport(result, given).split('\n')
      expect(lines.join('')).not.toMatch(/[\p{Cc}\p{Zl}\p{Bidi_Control}]/u)
      expect(lines.filter((line) => widthOf(line) > given.width)).toEqual([])
    })
  })

  test('it is all in one language, and never calls the service safe', async () => {
    await check(digits, (result, given) => {
      const text = raceReport(result, { ...given, width: 1_000 })
      expect(text + raceReportPage(result, given)).not.toMatch(
        /\bsafe|安全|undefined|NaN|\[object/i,
      )
      expect(text).not.toMatch(given.language === 'zh' ? /[a-z]+ [a-z]+/ : /\p{Script=Han}/u)
    })
  })

  test('it says all that limits a search without a violation', async () => {
    await check(digits, (result, { language }) => {
      fc.pre(result.verdict !== 'violated')
      const words = { en, zh }[language]
      const { faults, background, uncompared } = result.coverage
      const text = raceReport({ ...result, isReplay: false }, { language, width: 1_000 })
      const expected = [
        words.coverage.bounds(result.requests.length, result.coverage),
        words.coverage.counts(result.coverage),
        words.unseen.always,
        ...background.map(words.unseen.background),
        ...(uncompared.length > 0 ? [words.unseen.uncompared(uncompared)] : []),
        ...result.doubts.map(({ code, detail }) => words.doubts[code](detail)),
      ]
      expect(expected.filter((sentence) => !text.includes(sentence))).toEqual([])
      expect(raceFaults.filter((one) => text.includes(words.coverage.neverApplied(one)))).toEqual(
        raceFaults.filter((fault) => faults[fault] === 0),
      )
    })
  })
})

test('both languages have the same texts, and none says safe', () => {
  const leavesOf = (words, path) =>
    typeof words === 'object'
      ? Object.entries(words).flatMap(([key, inner]) => leavesOf(inner, `${path}.${key}`))
      : [[path, String(words)]]
  const [english, chinese] = [en, zh].map((words) => new Map(leavesOf(words, '')))
  expect(new Set(chinese.keys())).toEqual(new Set(english.keys()))
  expect([...english.values(), ...chinese.values()].join()).not.toMatch(/safe|安全/i)
  const untranslated = [...chinese].filter(([, text]) => !/\p{Script=Han}/u.test(text))
  expect(untranslated.map(([path]) => path)).toEqual(['.tag', '.space'])
})

test('a Chinese character takes two columns, and an accent none', () => {
  expect(['库存，', 'e\u0301', '😀', 'stock'].map(widthOf)).toEqual([6, 1, 2, 5])
})

test('a report without an invariant speaks of the serial orders', () => {
  const result = { ...violation(unlockBeforeCommit, { type: 'not-serial' }), invariant: undefined }
  expect(raceReport(result)).toContain('differs from every serial order')
})

test('a replay that leaves its plan points at a change of the service', () => {
  const doubts = [{ code: 'left-plan', detail: '1' }]
  const result = { verdict: 'undecided', isReplay: true, requests: ['GET /'], doubts, coverage }
  expect(raceReport(result, { width: 200 })).toContain(en.replayLeftPlan)
})

const scheduleIn = (width) => `\n${stepsIn(raceReport(violation(unlockBeforeCommit), { width }))}\n`

test('a wide terminal has a column for each request', () => {
  expect(scheduleIn(92)).toMatchInlineSnapshot(`
    "
           A  POST /buy/1                              B  POST /buy/2
           ---------------------------------------     ---------------------------------------
      1    SET lock:1 a NX PX 30000  -> OK
      2 |  select amount from stock where id = 1
        |  -> (1)
      3 |* update stock set amount = 0 where id =
        |  1  -> 1 changed
    4-5 |  (2 statements without a conflict)
      6 |  insert into orders (buyer) values (1)
        |  -> 1 changed
      7 |* DEL lock:1  -> 1
      8 |                                              SET lock:1 b NX PX 30000  -> OK
      9 |                                           |* select amount from stock where id = 1
        |                                           |  -> (1)
     10 |                                           |* update stock set amount = 0 where id =
        |                                           |  1  -> waits for step 11, then 1 changed
     11 |* COMMIT  -> OK                            :
     12    HTTP 200 placed                          |
     13                                             |  insert into orders (buyer) values (2)
                                                    |  -> 1 changed
     14                                             |  COMMIT  -> OK
     15                                                HTTP 200 placed
    "
  `)
})

test('a narrow terminal indents each request', () => {
  expect(scheduleIn(60)).toMatchInlineSnapshot(`
    "
        A  POST /buy/1
        B  POST /buy/2
      1     A SET lock:1 a NX PX 30000  -> OK
      2 |   A select amount from stock where id = 1  -> (1)
      3 | * A update stock set amount = 0 where id = 1
        |     -> 1 changed
    4-5 |   A (2 statements without a conflict)
      6 |   A insert into orders (buyer) values (1)
        |     -> 1 changed
      7 | * A DEL lock:1  -> 1
      8 |     B SET lock:1 b NX PX 30000  -> OK
      9 ||  * B select amount from stock where id = 1  -> (1)
     10 ||  * B update stock set amount = 0 where id = 1
        ||      -> waits for step 11, then 1 changed
     11 |:* A COMMIT  -> OK
     12  |  A HTTP 200 placed
     13  |    B insert into orders (buyer) values (2)
         |      -> 1 changed
     14  |    B COMMIT  -> OK
     15       B HTTP 200 placed
    "
  `)
})

test.each(['en', 'zh'])('a used port of otherPorts stands beside the verdict in %s', (language) => {
  const result = {
    ...violation(unlockBeforeCommit),
    verdict: 'nothing-found',
    finding: undefined,
    coverage: { ...coverage, otherPorts: [5672] },
  }
  expect(raceReport(result, { language }).split('\n\n')[0]).toContain('5672')
})

test.each([
  ['en', /stayed in mails.*policies/s],
  ['zh', /mails 没有监听器.*policy/s],
])(
  'a queue without a listener and unseen policies stand beside the verdict in %s',
  (language, text) => {
    const result = {
      ...violation(unlockBeforeCommit),
      verdict: 'nothing-found',
      finding: undefined,
      coverage: { ...coverage, unconsumedQueues: ['mails'], hasRunningBroker: true },
    }
    expect(raceReport(result, { language, width: 400 }).split('\n\n')[0]).toMatch(text)
  },
)

const both = (result) => [raceReport, raceReportPage].map((write) => write(result, { width: 300 }))

test('the damage comes first, then each decisive source line once, and then the steps', () => {
  const result = violation(unlockBeforeCommit)
  for (const [number, line] of [
    [3, 21],
    [9, 20],
    [10, 21],
  ])
    result.finding.steps[number - 1].source = {
      lines: [{ file: 'Shop.java', line, method: 'buy' }],
    }
  for (const text of both(result)) {
    const [top] = text.split('SET lock:1 a')
    expect(top.match(/orders has 2 rows|Shop\.java:\d+/g)).toEqual([
      'orders has 2 rows',
      'Shop.java:21',
      'Shop.java:20',
    ])
  }
})

test.each(Object.keys(en.sourceGaps))('a report names %s as why it has no source', (sourceGap) => {
  const [top] = raceReport(violation(unlockBeforeCommit, { sourceGap }), { width: 300 }).split(
    'Steps',
  )
  expect(top).toContain(en.sourceGaps[sourceGap])
  expect(top).toContain('A in step 7: DEL lock:1')
})

test.each([
  [['response', 'after'], 'only-responses'],
  [['response', 'count'], 'not-serial'],
  [[], 'not-serial'],
])('differences in %j have the title %s', (types, title) => {
  const differences = types.map((type) => ({ type, name: 'a', found: '2', serial: ['1'] }))
  const result = violation(unlockBeforeCommit, { type: 'not-serial', differences })
  for (const text of both({ ...result, invariant: undefined }))
    expect(text).toContain(en.titles[title])
})

test("the service's output stands below its doubt, and is no doubt itself", () => {
  const doubts = [{ code: 'no-effect', detail: 'GET /', output: ['first', 'second'] }]
  const [text, page] = both({ verdict: 'undecided', requests: ['GET /'], doubts, coverage })
  expect(text).toMatch(/Doubts\n- .*\n {4}Output: first\n {4}Output: second\n\n/)
  expect(page).toMatch(/<li>A request changed(?:(?!<li>).)*second/)
})

test("a violation does not mention a running broker's policies", () => {
  const result = {
    ...violation(unlockBeforeCommit),
    coverage: { ...coverage, hasRunningBroker: true },
  }
  expect(both(result).join()).not.toContain('policies')
})
