/** The branches for macOS and Windows, taken on any machine by imitation. */
import { promises as fs } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { DirectoryFiles } from '../../src/wal/files.ts'
import { lockDirectory } from '../../src/wal/lock.ts'
import { RecordLog } from '../../src/wal/record-log.ts'
import { temporaryDirectory } from '../temporary.ts'

const real = process.platform

/** Takes the branches of a platform in this test. Returns the content of a file at each `datasync`. */
async function imitate(platform: string): Promise<readonly string[]> {
  const { open } = fs
  const cwd = process.cwd()
  const synced: string[] = []
  // Outside of Windows, the name of a pipe is a socket in the working directory.
  process.chdir(await temporaryDirectory())
  Object.defineProperty(process, 'platform', { value: platform })
  fs.open = async (path, flags, mode) => {
    const isDirectory = (await fs.stat(path).catch(() => undefined))?.isDirectory() === true
    const followsWindows = isDirectory && platform === 'win32' && real !== 'win32'
    const file = await open(path, followsWindows ? 'r' : flags, mode)
    if (followsWindows && flags === 'r') file.sync = () => Promise.reject(new Error('EPERM'))
    // The log may have renamed a file since it was opened.
    file.datasync = async () => void synced.push(await fs.readFile(path, 'latin1').catch(() => ''))
    return file
  }
  syncBuiltinESMExports()
  onTestFinished(() => {
    fs.open = open
    syncBuiltinESMExports()
    Object.defineProperty(process, 'platform', { value: real })
    process.chdir(cwd)
  })
  return synced
}

// Linux can take every branch. The others take their own.
describe.each(real === 'linux' ? ['darwin', 'win32'] : [real])('on %s', (platform) => {
  test('a write to the log resolves only after a sync that follows it', async () => {
    const synced = await imitate(platform)
    const files = new DirectoryFiles(await temporaryDirectory())
    await files.write('f', [Buffer.from('....')])
    const file = await files.open('f')
    await file.write([Buffer.from('ab')], 1)
    expect(synced).toEqual(['.ab.'])
    await file.close()
  })

  test('a log in a deep folder has one owner, and keeps its records for the next one', async () => {
    await imitate(platform)
    const directory = join(await temporaryDirectory(), '笔记 (1)', 'x'.repeat(110))
    const first = await RecordLog.open(directory)
    await first.append('one')
    await expect(RecordLog.open(directory)).rejects.toMatchObject({
      code: 'directory-locked',
      message: expect.stringContaining(`in use by process ${process.pid}.`),
    })
    await first.close()
    const second = await RecordLog.open(directory)
    expect(second.saved.entries).toEqual(['one'])
    await second.close()
  })

  test('a directory is locked under each of its names, and its neighbour is not', async () => {
    await imitate(platform)
    const [directory, neighbour] = [await temporaryDirectory(), await temporaryDirectory()]
    await fs.symlink(directory, join(neighbour, 'link'), 'junction')
    const lock = await lockDirectory(directory)
    await expect(lockDirectory(join(neighbour, 'link'))).rejects.toMatchObject({
      code: 'directory-locked',
    })
    await (await lockDirectory(neighbour)).release()
    await lock.release()
  })
})
