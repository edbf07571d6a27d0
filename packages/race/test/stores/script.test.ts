import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { temporaryDirectory } from '@lockstep/servers'
import * as fc from 'fast-check'
import { expect, onTestFinished, test } from 'vitest'
import { readSchema } from '../../src/stores/mysql/schema.ts'
import { splitScript } from '../../src/stores/mysql/script.ts'

const inner = fc.string({
  unit: fc.constantFrom(';', '$$', '\n', '-- ', '#', '/*', '中', '\ndelimiter x\n'),
})
const piece = fc.oneof(
  fc.constantFrom(
    'a',
    '1--1',
    '2/3',
    'delimiter',
    "'it''s'",
    "'\\''",
    "'\\\\'",
    '`\\`',
    '/*!50003 b */',
  ),
  fc.tuple(fc.constantFrom("'", '"', '`'), inner).map(([quote, text]) => quote + text + quote),
  fc.constantFrom("/* ;$$' */ c", "-- ;$$'\nc", '#;$$"\nc'),
)
const statement = fc
  .tuple(fc.constantFrom('select', '/*!40101 set a */'), fc.array(piece))
  .map(([verb, pieces]) => [verb, ...pieces].join(' '))
const gap = fc.constantFrom(
  '',
  '\r\n',
  "\n-- it's; a comment\n",
  '/* ; */ ',
  '--\n',
  "\n--创建表 it's;\n",
)

test('a script splits into the statements that it was made of, each with its line', async () => {
  const part = fc.record({ gap, sql: statement, delimiter: fc.constantFrom(';', ';;', '$$', '//') })
  await fc.assert(
    fc.property(fc.array(part), fc.boolean(), (parts, endsBare) => {
      let [script, current] = ['', ';']
      const expected = parts.map(({ gap: before, sql: text, delimiter }, index) => {
        script += before + (delimiter === current ? '' : `\nDELIMITER ${delimiter}\r\n`)
        current = delimiter
        const sql = delimiter === ';' ? text : `${text}; end`
        const line = script.split('\n').length
        script += sql + (endsBare && index === parts.length - 1 ? '\n' : delimiter)
        return { sql, line }
      })
      expect([...splitScript(script)]).toEqual(expected)
    }),
    { numRuns: 300 },
  )
})

/** Reads the first of these files. */
async function sentBy(files) {
  const folder = await temporaryDirectory('race-test-')
  const { path } = folder
  onTestFinished(() => folder.remove())
  mkdirSync(join(path, 'sql'))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(path, name), text)
  return (await readSchema([join(path, Object.keys(files)[0])], path)).map(({ sql }) => sql)
}

// The client of MariaDB 10.11 or that of MySQL 8.4 does the same with each script.
test.each([
  ["select 1;--x'\nselect 2;", ['select 1', 'select 2']],
  ['/* a */ --x\nselect 5\n--1\n;', ['select 5\n--1']],
  ['use a-b;select 1;', ['use `a-b`', 'select 1']],
  ['USE "a b"\r\nselect 1;', ['use `a b`', 'select 1']],
  ['use a-b -- c;d\nselect 1;', ['use `a-b`', 'select 1']],
  ['use`a;``b`;select 1', ['use `a;``b`', 'select 1']],
  ['\\u 秒杀\nuse /* c */ b;', ['use `秒杀`', 'use /* c */ b']],
  ['delimiter $$\nuse a-b$$\nselect 1$$', ['use `a-b`', 'select 1']],
  ["\\d //\nselect 1//\ndelimiter '$$'\nselect 2$$", ['select 1', 'select 2']],
  ['select 1;exit;select 2;', ['select 1']],
  ['select 1;\nquit\nselect 2;', ['select 1']],
  ['select 1\\q\nselect 2;', ['select 1']],
  ['select 1\\g select 2\\G;select 3\\c select \\N', ['select 1', 'select 2', 'select \\N']],
  ['warnings\n\\W select 1;\nprompt x\nnotee;select 2', ['select 1', 'select 2']],
  ['charset utf8mb4\n\\C latin1\n', ['set names utf8mb4', 'set names latin1']],
  ['select 1 as\nsource\n;', ['select 1 as\nsource']],
  ["select 'a\r\nb'", ["select 'a\nb'"]],
  ['/*M!999999\\- sandbox */\nselect 1;', ['/*M!999999\\- sandbox */\nselect 1']],
])('%j sends %j', async (script, expected) => {
  expect(await sentBy({ 'a.sql': script })).toEqual(expected)
})

test('a file that source reads shares the delimiter, and exit ends only that file', async () => {
  const sent = await sentBy({
    'sql/a.sql': 'source b c.sql;select 2//\n\\. sql/d.sql\nselect 4//',
    'sql/b c.sql': 'delimiter //\nselect 1//\nexit\nselect 0//',
    'sql/d.sql': 'select 3; end//',
  })
  expect(sent).toEqual(['select 1', 'select 2', 'select 3; end', 'select 4'])
})

test.each([
  ['select 1;\nsystem ls', /line 2: .* command system /],
  ['\\! ls', /command system /],
  ['connect shop', /command connect /],
  ['select 1\\p;', /command \\p within a statement/],
  ['source none.sql', /no file at .*none\.sql/],
  ['source a.sql', /nests/],
])('%j is refused with its cause', async (script, cause) => {
  await expect(sentBy({ 'a.sql': script })).rejects.toThrow(cause)
})
