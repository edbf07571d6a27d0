import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { sqliteDriver } from '@lockstep/drivers'
import { VirtualTime } from '@lockstep/testing/virtual-time'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { DatabaseSequence } from '../../src/sequence/database-sequence.ts'
import { sqliteDatabase } from '../../src/deprecated.ts'

describe.each([sqliteDriver, sqliteDatabase])('a SQLite file that is locked, by %o', (adapt) => {
  let directory: string
  let client: DatabaseSync
  let other: DatabaseSync
  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'lockstep-sqlite-'))
    client = new DatabaseSync(join(directory, 'ids.db'))
    other = new DatabaseSync(join(directory, 'ids.db'))
  })
  afterEach(async () => {
    client.close()
    other.close()
    await rm(directory, { recursive: true })
  })

  test('lets the program go on, and gives ids once it is free', async () => {
    const time = new VirtualTime()
    const database = adapt(client, { clock: time })
    await new DatabaseSequence({ database, name: 's' }).create()
    other.exec('begin exclusive')
    const next = new DatabaseSequence({ database, name: 's', clock: time }).next()
    // This code runs, so nothing blocks the program.
    await time.run(4_000)
    expect(time.sleeping).toBe(1)
    other.exec('rollback')
    await time.run(10)
    expect(await next).toBe(1n)
  })

  test('is an error after a while', async () => {
    const time = new VirtualTime()
    const database = adapt(client, { clock: time, waitMaxMs: 1_000 })
    await new DatabaseSequence({ database, name: 's' }).create()
    other.exec('begin exclusive')
    const next = new DatabaseSequence({ database, name: 's', clock: time }).next()
    const refusal = { code: 'unavailable', message: expect.stringContaining('locked') }
    await Promise.all([expect(next).rejects.toMatchObject(refusal), time.run(1_000)])
    expect(time.sleeping).toBe(0)
  })
})
