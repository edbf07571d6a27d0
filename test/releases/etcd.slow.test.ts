import { join } from 'node:path'
import { startEtcd } from '@lockstep/raft/etcd'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { fixturePath, putFiles, readFixture } from './fixture.ts'

test.each(['9648343', 'b4165398'])(
  "the store of %s keeps its meaning under the limits of etcd's gateway",
  async (release) => {
    const { files, found } = await readFixture(fixturePath(release, 'raft-large'))
    await inDirectory(async (directory) => {
      await putFiles(files, directory)
      await using etcd = await startEtcd({ id: 'n1', directory: join(directory, 'n1') })
      expect({
        removed: await etcd.store.range({ key: 'k', end: 'l' }, { countOnly: true }),
        written: await etcd.store.range({ key: 'a', end: 'c' }),
      }).toMatchObject(found as object)
      const body = JSON.stringify({ key: btoa('k'), range_end: btoa('l') })
      const response = await fetch(`${etcd.endpoint}/v3/kv/deleterange`, { method: 'POST', body })
      expect(response.status).toBe(200)
    })
  },
)
