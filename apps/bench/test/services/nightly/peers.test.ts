/** One short round beside each peer. A bench rejects if its totals are wrong. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { findProgram, hasMaven, hasServer, isAvailable, usesMysql } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { build } from '../../../src/fidelity/seata/jvm.ts'
import { inNamespace } from '../../../src/fidelity/seata/namespace.ts'
import { benchEtcd } from '../../../src/peers/etcd.ts'

const options = { rounds: 1, sliceMs: 1_000, warmUpsMax: 2 }
const hasGo = isAvailable('go', findProgram('go') !== undefined, 'Install Go 1.27 or later.')

test.skipIf(!hasGo)(
  "etcd's own client gets its puts and gets from both clusters",
  async () => {
    const rates = (await benchEtcd(options)).filter((row) => 'peerPerSecond' in row)
    expect(rates).toHaveLength(6)
    for (const row of rates)
      expect(Math.min(row.oursPerSecond, row.peerPerSecond)).toBeGreaterThan(0)
  },
  900_000,
)

test.skipIf(!hasServer('mariadb') || !hasMaven())(
  'Seata and Lockstep both sell in AT, and on MySQL also in XA',
  async () => {
    await build()
    const module = JSON.stringify(new URL('../../../src/peers/seata.ts', import.meta.url).href)
    const script = `import { benchSeata } from ${module}
      console.log(JSON.stringify(await benchSeata(${JSON.stringify(options)})))`
    const [program, ...words] = inNamespace
    const node = [process.execPath, '--conditions=@lockstep/source', '--input-type=module']
    const { stdout } = await promisify(execFile)(program, [...words, ...node, '--eval', script])
    const modes = JSON.parse(stdout).flatMap((row) => ('ratio' in row ? row.name.slice(0, 2) : []))
    expect(modes).toEqual(usesMysql ? ['AT', 'AT', 'AT', 'AT', 'XA', 'XA'] : ['AT', 'AT'])
  },
  900_000,
)
