import { hasServer, startServer } from '@lockstep/servers'
import mysql from 'mysql2/promise'
import { Client } from 'pg'
import { onTestFinished, test } from 'vitest'
import { compareLexer } from '../lexer-cases.ts'

test.skipIf(!hasServer('mariadb'))('the lexer agrees with MariaDB in each sql_mode', async () => {
  const server = await startServer('mariadb')
  onTestFinished(() => server.stop())
  const client = await mysql.createConnection(server.url)
  onTestFinished(() => client.end())
  const modes = { '': `'"`, ANSI_QUOTES: "'", NO_BACKSLASH_ESCAPES: '' } as const
  for (const [mode, escapesIn] of Object.entries(modes)) {
    await client.query(`set sql_mode = '${mode}'`)
    await compareLexer({ dialect: 'mysql', escapesIn }, async (sql) =>
      (await client.query({ sql, rowsAsArray: true }))[1].map(({ name }) => name),
    )
  }
})

test.skipIf(!hasServer('postgres'))('the lexer agrees with PostgreSQL', async () => {
  const server = await startServer('postgres')
  onTestFinished(() => server.stop())
  const client = new Client(server.url)
  await client.connect()
  onTestFinished(() => client.end())
  for (const [setting, escapesIn] of Object.entries({ on: '', off: "'" } as const)) {
    await client.query(`set standard_conforming_strings = ${setting}`)
    await compareLexer({ dialect: 'postgres', escapesIn }, async (sql) =>
      (await client.query(sql)).fields.map(({ name }) => name),
    )
  }
})
