import { expect, test } from 'vitest'
import { autocommitted, postgresLiteral } from '../src/sql/postgres-commit.ts'

test.for([
  ["it's 汉字", "'it''s 汉字'"],
  [String.raw`a\n`, String.raw` E'a\\n'`],
  [String.raw`\'; drop table t; --`, String.raw` E'\\''; drop table t; --'`],
] as const)('%j is written as %j', ([text, literal]) => {
  expect(postgresLiteral(text)).toBe(literal)
})

test.for([
  ['true', true],
  ['false', false],
] as const)(
  'one message raises synchronous_commit for its transaction; alone: %s',
  async ([alone, isCommitted]) => {
    const sent: string[] = []
    const results = [{ rows: [{ alone }] }, { rows: [{ n: '1' }] }]
    const send = async (sql: string) => (sent.push(sql), results as never)
    expect(await autocommitted(send, 'select $1', ['a'])).toEqual({
      result: results[1],
      isCommitted,
    })
    expect(sent).toEqual([
      expect.stringMatching(
        /current_setting\('synchronous_commit'\) = 'off' then set_config\('synchronous_commit', 'on', true\)[^;]*;\s*select 'a'$/,
      ),
    ])
  },
)
