import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { hasServer, inDirectory, startServer } from '@lockstep/servers'
import { Redis } from 'ioredis'
import { expect, onTestFinished, test } from 'vitest'
import { labText, writeProject } from '../../campaign/own-lab.ts'
import { type Started, startLockstep } from '../../command.ts'
import { startMovingAddress } from '../moving-address.ts'

const patience = { timeout: 100_000 }
const noticeKey = 'lockstep:campaign:default'

async function server(): Promise<{ readonly port: number; readonly client: Redis }> {
  const redis = await startServer('redis', { settings: { appendonly: 'no' } })
  const client = new Redis(redis.url)
  onTestFinished(async () => {
    client.disconnect()
    await redis.stop()
  })
  return { port: Number(new URL(redis.url).port), client }
}

function campaign(cwd: string, line: string): Started {
  const started = startLockstep(['campaign', ...line.split(' ')], { cwd })
  onTestFinished(() => void started.child.kill('SIGKILL'))
  return started
}

/** Seed 7 waits for a file, in the middle of the first range. */
const lab = labText(
  `if (seed % 10 === 5) throw new Error('lost write')
   while (seed === 7 && !existsSync('go-on')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20)`,
  "import { existsSync } from 'node:fs'",
)

test.skipIf(!hasServer('redis'))(
  'a failover to a replica with an old notice and half of the jobs only delays a campaign',
  () =>
    inDirectory(async (cwd) => {
      await writeProject(cwd, { 'lab.ts': lab })
      const [first, second] = await Promise.all([server(), server()])
      let master = first
      const redis = `--redis ${await startMovingAddress(() => master.port)}`
      const coordinator = campaign(cwd, `start ./lab.ts --runs 40 --range 10 --json ${redis}`)
      const worker = campaign(cwd, `work ./lab.ts --workers 1 --lease 1000 ${redis}`)
      const saved = () => readFile(join(cwd, '.lockstep/campaigns/default.json'), 'utf8')
      await expect.poll(saved, patience).toContain('lost write')

      // The new master has the notice of an earlier stop, and the data of a job that is in no list.
      const notice = JSON.parse(String(await first.client.get(noticeKey)))
      await second.client.set(noticeKey, JSON.stringify({ ...notice, postedAt: 1, hasEnded: true }))
      const job = `lockstep:${notice.id}:range-20`
      await second.client.hset(job, await first.client.hgetall(job))
      master = second
      await first.client.replicaof('127.0.0.1', second.port)
      await writeFile(join(cwd, 'go-on'), '')

      expect(JSON.parse((await coordinator.finished).stdout)).toMatchObject({
        state: 'done',
        runs: 40,
        failures: [{ firstSeed: 5, count: 4 }],
      })
      expect(await worker.finished).toMatchObject({ code: 0 })
    }),
)
