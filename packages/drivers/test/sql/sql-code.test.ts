import { DatabaseSync } from 'node:sqlite'
import { onTestFinished, test } from 'vitest'
import { compareLexer } from '../lexer-cases.ts'

test('the lexer agrees with SQLite', async () => {
  const database = new DatabaseSync(':memory:')
  onTestFinished(() => database.close())
  await compareLexer({ dialect: 'sqlite', escapesIn: '' }, async (sql) =>
    Object.keys(database.prepare(sql).get() ?? {}),
  )
})
