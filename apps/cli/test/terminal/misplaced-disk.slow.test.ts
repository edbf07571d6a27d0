import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { inDirectory } from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'
import { startLockstep } from '../command.ts'

const anyPort = 'http://127.0.0.1:0'

test.for([
  ['zookeeper --port 0 --dir', '.'],
  [`etcd --listen-client-urls ${anyPort} --listen-peer-urls ${anyPort} --data-dir`, 'n1'],
  ['node raft --id n1 --listen 127.0.0.1:0 --dir', 'n1'],
  ['cluster raft --no-gateway --dir', '.'],
  ['zk recover n1 --dir', 'lockstep'],
] as const)("'%s' names a disk in the folder %s, and does not start empty", ([line, folder]) =>
  inDirectory(async (directory) => {
    const disk = join(directory, folder)
    await mkdir(disk, { recursive: true })
    await writeFile(join(disk, '0000000001.log'), '')
    const { child, finished } = startLockstep([...line.split(' '), directory])
    onTestFinished(() => void child.kill())
    expect(await finished).toMatchObject({ code: 2, stderr: expect.stringContaining(disk) })
  }),
)
