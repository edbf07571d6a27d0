import { hasServer, startServer } from '@lockstep/servers'
import { warnings } from '@lockstep/testing/warnings'
import { Pool } from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { createPostgresLocks, postgresLocks } from '../../src/index.ts'

// `pg` warns only once in a process, so this test has a file of its own.
test.skipIf(!hasServer('postgres'))(
  'overlapping calls on a lock send one query at a time',
  async () => {
    const server = await startServer('postgres')
    onTestFinished(() => server.stop())
    const database = new Pool({ connectionString: server.url }).on('error', () => undefined)
    onTestFinished(() => database.end())
    await createPostgresLocks(database)
    const warned = warnings()
    await using locks = postgresLocks({ database })
    await locks.using('a', (lock) => Promise.all([1, 2, 3, 4].map(() => lock.extend())))
    expect(warned).not.toContainEqual(expect.stringContaining('client.query()'))
  },
)
