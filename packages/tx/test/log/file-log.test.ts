import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { inDirectory } from '@lockstep/servers'
import { openFileLog } from '@lockstep/tx/node'
import { expect, test } from 'vitest'
import { Coordinator } from '../../src/index.ts'
import { MemoryResource } from '../memory-resource.ts'

const evidence = 'the middle of the record'

test.each([
  { record: 'whole', end: 'committed' },
  { record: 'torn', end: 'rolled-back' },
])('scenario 8: a last record that is $record means $end', ({ record, end }) =>
  inDirectory(async (directory) => {
    const log = await openFileLog(directory)
    const transaction = `lockstep/test/${(await log.begin()).life}/1`
    const a = new MemoryResource()
    a.open.add(`${transaction}/a`)
    await log.save({ transaction, branches: [{ resource: 'a', id: `${transaction}/a`, evidence }] })
    await log.close()
    for (const file of await readdir(directory, { recursive: true, withFileTypes: true })) {
      if (record === 'whole' || !file.isFile()) continue
      const path = join(file.parentPath, file.name)
      const bytes = await readFile(path)
      if (bytes.includes(evidence)) await writeFile(path, bytes.fill(0, bytes.indexOf(evidence)))
    }
    const next = await Coordinator.open({
      name: 'test',
      resources: { a },
      log: await openFileLog(directory),
    })
    await next.recover()
    await next.close()
    expect([...a.ends.values()]).toEqual([end])
  }),
)

test('`await using` closes a log that its coordinator has closed already, and frees the directory', () =>
  inDirectory(async (directory) => {
    for (let starts = 0; starts < 2; starts++) {
      await using log = await openFileLog(directory)
      await using coordinator = await Coordinator.open({ name: 'test', resources: {}, log })
      expect(coordinator.status.unfinished).toEqual([])
    }
  }))
