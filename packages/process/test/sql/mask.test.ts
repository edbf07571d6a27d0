import { expect, test } from 'vitest'
import { maskSpans } from '../../src/internal.ts'

const fills = { comment: '_', quoted: '~', marker: '^' }

test.for([
  ['mysql', '--\na --', '__\na __'],
  ['mysql', '1--1 --\u0001a\rb\nc --\u3000', '1--1 ______\nc --\u3000'],
  ['mysql', '/*!50003 a */* /*+ b */', '^^^^^^^^ a ^^* ________'],
  ['mysql', '/* /*/ a', '______ a'],
  ['mysql', String.raw`'\'' ? '\\'`, '~~~~ ? ~~~~'],
  ['mysql', String.raw`'C:\' ? 'a'`, '~~~~~ ? ~~~'],
  ['mysql', String.raw`"a\" ? '\''`, '~~~~ ? ~~~~'],
  ['mysql', "a 'open", "a 'open"],
  ['postgres', '/* /* */ */ a --b\rc', '___________ a ___\rc'],
  ['postgres', '$中$ $$ $中$ 中$$ $1$2', '~~~~~~~~~~ 中$$ $1$2'],
  ['postgres', "e'a'\n'\\'' name'\\' b", 'e~~~~~~~~ name~~~ b'],
  ['sqlite', "[it's] a /* open", '~~~~~~ a _______'],
] as const)('%s masks %j', ([dialect, sql, masked]) => {
  expect(maskSpans(sql, dialect, fills)).toBe(masked)
})

test.for(['postgres', 'mysql', 'sqlite'] as const)(
  '%s reads megabytes, which would take minutes in quadratic time',
  (dialect) => {
    for (const unit of ["\\'中", '\\\\', '/* ', 'a$', '[['])
      for (const opening of ['', "e'"]) {
        const sql = opening + unit.repeat(opening === '' ? 200_000 : 1_000_000)
        expect(maskSpans(sql, dialect, {}).length).toBe(sql.length)
      }
  },
)
