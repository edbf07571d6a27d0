import { DatabaseSync } from 'node:sqlite'
import { afterAll } from 'vitest'
import { tablesHold } from './table-cases.ts'

const client = new DatabaseSync(':memory:')
afterAll(() => client.close())

tablesHold(() => client)
