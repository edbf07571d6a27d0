import { join } from 'node:path'
import { freePorts, hasOpenssl, inDirectory, selfSigned } from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'
import { orThrow } from '../../src/index.ts'
import { connectTree, startZab } from '../../src/node/index.ts'

const client = { timeoutMs: 50_000, sessionTimeoutMs: 60_000, attemptTimeoutMs: 20_000 }

test.runIf(hasOpenssl())(
  'an ensemble with TLS serves the clients that have a certificate',
  async () => {
    const { cert, key, remove } = await selfSigned()
    onTestFinished(remove)
    const tls = { cert, key, ca: cert }
    const peers = Object.fromEntries(
      (await freePorts(2)).map((port, at) => [`n${at + 1}`, `127.0.0.1:${port}`]),
    )
    await inDirectory(async (directory) => {
      const start = (id: string) =>
        startZab({ id, peers, directory: join(directory, id), tls, client })
      await using n1 = await start('n1')
      await using n2 = await start('n2')
      await Promise.all([n1.ready(), n2.ready()])
      orThrow(await n1.tree.create('/a', 'secret'))
      const where = { cluster: 'zab', nodes: peers, ...client }
      await using tree = await connectTree({ ...where, tls })
      orThrow(await tree.set('/a', 'known'))
      await expect(connectTree({ ...where, tls: { ca: cert } })).rejects.toThrow(
        'admits only certificates',
      )
    })
  },
)
