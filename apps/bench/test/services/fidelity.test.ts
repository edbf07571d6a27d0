import { readdir, readFile, readlink } from 'node:fs/promises'
import { hasServer } from '@lockstep/servers'
import { test } from 'vitest'
import { type FidelityCase, resolved } from '../../src/fidelity/case.ts'
import { measure } from '../../src/fidelity/measurements.ts'
import { Network } from '../../src/fidelity/real/network.ts'
import { deployers } from '../../src/fidelity/real/trial.ts'

const common = { figure: 'write', servers: 'abc', clients: 'b', delayMs: 40 } as const
const pair = { ...common, servers: 'ab', clients: 'c' } as const

/** Each with the number of delays between sites on the path of a write. */
const paths = [
  ['etcd', { ...common, system: 'etcd' }, 4],
  ['zookeeper', { ...common, system: 'zookeeper' }, 4],
  ['redis', { ...pair, system: 'redis' }, 4],
  ['mariadb', { ...pair, system: 'mysql', delayMs: 10 }, 14],
] as const satisfies readonly (readonly [string, FidelityCase, number])[]

test.concurrent.for(paths.filter(([kind]) => hasServer(kind)))(
  'the proxies delay every link of %s',
  async ([, one, delays], { expect }) => {
    const { values } = await measure(one, { outages: 0, periods: 1, periodMs: 1_500 })
    // A busy machine only adds to the delays, and a timer fires at most a millisecond early.
    expect(values[0]).toBeGreaterThan(delays * (one.delayMs - 1))
  },
)

/** Both ends of each TCP socket of a process. The last 13 characters of an end are its IPv4 address and its port. */
async function socketsOf(pid) {
  const descriptors = await readdir(`/proc/${pid}/fd`)
  const targets = await Promise.all(
    descriptors.map((fd) => readlink(`/proc/${pid}/fd/${fd}`).catch(() => '')),
  )
  const tables = await Promise.all(
    ['tcp', 'tcp6'].map((name) => readFile(`/proc/net/${name}`, 'utf8').catch(() => '')),
  )
  return tables
    .flatMap((table) => table.split('\n').map((line) => line.trim().split(/\s+/)))
    .filter((fields) => targets.includes(`socket:[${fields[9]}]`))
    .map(([, local, remote]) => ({ pid, local: local.slice(-13), remote: remote.slice(-13) }))
}

test.for(paths.filter(([kind]) => kind !== 'mariadb' && hasServer(kind)))(
  'no server of %s reaches another past the proxies',
  async ([, given], { expect }) => {
    const one = resolved(given)
    await using cleanup = new AsyncDisposableStack()
    const network = cleanup.use(new Network(one))
    const { servers } = await deployers[one.system]({ one, cleanup, network })
    const sockets = (await Promise.all(servers.map(({ server }) => socketsOf(server.pid)))).flat()
    const direct = sockets.filter((a) =>
      sockets.some((b) => a.pid !== b.pid && a.local === b.remote && a.remote === b.local),
    )
    expect(sockets.length).toBeGreaterThan(2 * servers.length)
    expect(direct).toEqual([])
  },
)
