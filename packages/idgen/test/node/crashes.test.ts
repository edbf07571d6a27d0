/** The order in which a `FileMark` makes its files durable. */
import files from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { dirname, join } from 'node:path'
import { Snowflake } from '@lockstep/idgen'
import { FileMark } from '@lockstep/idgen/node'
import { temporaryDirectory } from '@lockstep/servers'
import { beforeEach, expect, test } from 'vitest'

/** `unsynced` has the files and directories whose changes a power failure could take back. */
let directory: string
let disk: { readonly unsynced: Set<string>; writesLeft: number }

function write(): void {
  if (disk.writesLeft-- <= 0) throw new Error('the process has crashed')
}

beforeEach(async () => {
  const temporary = await temporaryDirectory('lockstep-crashes-')
  directory = temporary.path
  disk = { unsynced: new Set(), writesLeft: Infinity }
  const real = { ...files }
  const watched = {
    mkdir: async (path, options) => {
      write()
      const first = await real.mkdir(path, options)
      for (let at = path; at.startsWith(first ?? '\0'); at = dirname(at))
        disk.unsynced.add(dirname(at))
      return first
    },
    rename: async (from, to) => {
      write()
      expect(disk.unsynced).not.toContain(from)
      disk.unsynced.add(dirname(to))
      await real.rename(from, to)
    },
    open: async (path, flags) => {
      write()
      if (flags === 'w') disk.unsynced.add(path)
      const sync = async () => void disk.unsynced.delete(path)
      return Object.assign(await real.open(path, flags), { sync })
    },
  }
  // Other test files share this process.
  for (const [name, own] of Object.entries(watched))
    files[name] = (path, ...rest) =>
      (String(path).startsWith(directory) ? own : real[name])(path, ...rest)
  syncBuiltinESMExports()
  return async () => {
    Object.assign(files, { mkdir: real.mkdir, rename: real.rename, open: real.open })
    syncBuiltinESMExports()
    await temporary.remove()
  }
})

const open = (path: string, layout = {}) =>
  Snowflake.open({ worker: 1, mark: new FileMark(path), markAheadMs: 60_000, layout })

test('before the first id, the mark is durable with all its new directories', async () => {
  await using _ = await open(join(directory, 'data', 'ids', 'worker-1'))
  expect([...disk.unsynced]).toEqual([])
})

test('a crash between any two writes leaves no mark without its layout', async () => {
  const outcomes = new Set<string>()
  for (let writes = 0, isOpen = false; !isOpen; writes++) {
    const path = join(directory, `${writes}`, 'worker-1')
    disk.writesLeft = writes
    const first = await open(path).catch(() => undefined)
    disk.writesLeft = Infinity
    isOpen = first !== undefined
    await first?.close()
    const hasMark = (await new FileMark(path).load()) !== undefined
    const other = await open(path, { workerBits: 9, sequenceBits: 13 }).then(
      (ids) => ids.close().then(() => 'opens'),
      ({ code }) => code,
    )
    outcomes.add(`${hasMark ? 'a mark' : 'no mark'}: ${other}`)
  }
  expect([...outcomes]).toEqual([
    'no mark: opens',
    'no mark: invalid-layout',
    'a mark: invalid-layout',
  ])
})
