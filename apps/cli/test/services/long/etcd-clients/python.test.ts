import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { isAvailable } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { type Member, run, startMembers } from '../../etcd/members.ts'

/** Debian installs its packages for this Python only. */
const python = '/usr/bin/python3'
const hasClients = spawnSync(python, ['-c', 'import etcd3, etcd3gw']).status === 0
const remedy = 'On Debian, install python3-etcd3 and python3-etcd3gw.'

test.runIf(isAvailable('python-etcd', hasClients, remedy))(
  "Python's clients for gRPC and for JSON share their keys",
  async () => {
    const [{ endpoint }] = (await startMembers(1)) as [Member]
    const output = await run(python, [
      fileURLToPath(new URL('clients.py', import.meta.url)),
      new URL(endpoint).port,
    ])
    expect(output).toMatch(/^\{/)
    expect(JSON.parse(output)).toEqual({
      read: ['apple', 'pear'],
      replaced: [true, false],
      renewed: [300, 400],
      locked: [true, true],
      watched: ['apple', 'apple'],
      leader: 'n1',
      members: ['n1'],
    })
  },
)
