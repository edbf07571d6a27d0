import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { lockDirectory } from '../../src/wal/lock.ts'
import type { DirectoryLock } from '../../src/wal/owner.ts'
import { temporaryDirectory } from '../temporary.ts'

const script = fileURLToPath(new URL('lock-child.ts', import.meta.url))

/** Starts a process that owns these directories. */
async function ownerOf(paths: readonly string[]): Promise<ChildProcess> {
  const child = fork(script, paths, { execArgv: ['--conditions=@lockstep/source'] })
  onTestFinished(() => void child.kill('SIGKILL'))
  const [said]: unknown[] = await Promise.race([once(child, 'message'), once(child, 'exit')])
  expect(said).toBe('locked')
  return child
}

async function directories(count: number): Promise<readonly string[]> {
  const parent = await temporaryDirectory()
  const paths = Array.from({ length: count }, (_, i) => join(parent, `${i}`))
  for (const path of paths) await mkdir(path)
  return paths
}

test('of twelve processes that find the lock of a dead process, one gets the directory', async () => {
  const paths = await directories(60)
  const dead = await ownerOf(paths)
  dead.kill('SIGKILL')
  await once(dead, 'exit')
  for (const path of paths) {
    const starts = Array.from({ length: 12 }, () => lockDirectory(path))
    const ended = await Promise.allSettled(starts)
    const owners = ended.flatMap((end) => (end.status === 'fulfilled' ? [end.value] : []))
    const reasons = ended.flatMap((end) => (end.status === 'rejected' ? [end.reason] : []))
    expect(owners).toHaveLength(1)
    for (const reason of reasons) expect(reason).toMatchObject({ code: 'directory-locked' })
    await owners[0]?.release()
    expect(await readdir(path)).toEqual([])
  }
})

test('a directory never has two owners while many take it and leave it', async () => {
  const [path = ''] = await directories(1)
  let owners = 0
  let turns = 0
  const takeTurns = async (): Promise<void> => {
    while (turns < 200) {
      const lock = await lockDirectory(path).catch((): DirectoryLock | undefined => undefined)
      if (lock === undefined) continue
      turns++
      expect(++owners).toBe(1)
      await readdir(path)
      owners--
      await lock.release()
    }
  }
  await Promise.all(Array.from({ length: 6 }, takeTurns))
  expect(await readdir(path)).toEqual([])
})

test('a process that stands still keeps its directory', async () => {
  const paths = await directories(1)
  const owner = await ownerOf(paths)
  owner.kill('SIGSTOP')
  await expect(lockDirectory(paths[0] ?? '')).rejects.toMatchObject({
    code: 'directory-locked',
    message: expect.stringContaining(`in use by process ${owner.pid}.`),
  })
})

test('a path that is longer than the address of a socket can be taken', async () => {
  const path = join(await temporaryDirectory(), 'x'.repeat(200))
  await mkdir(path)
  const lock = await lockDirectory(path)
  await expect(lockDirectory(path)).rejects.toMatchObject({ code: 'directory-locked' })
  await lock.release()
})
