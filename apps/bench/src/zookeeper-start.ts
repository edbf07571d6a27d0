import { freePorts, inDirectory, isInstalled, startServer } from '@lockstep/servers'
import { startZooKeeper } from '@lockstep/zab/zookeeper'
import { launchZooKeeper } from './lockstep-zookeeper.ts'
import { median } from './rounds.ts'
import { type Comparison, compared } from './store-loads.ts'
import { ZooKeeperClients } from './zookeeper-store.ts'

/** Starts a single server on an empty disk, and runs it for the duration of `use`. */
type Start = (use: (address: string) => Promise<void>) => Promise<void>

const inProcess: Start = async (use) => {
  await using server = await startZooKeeper()
  await use(server.connectionString)
}

const asCommand: Start = (use) =>
  inDirectory(async (directory) => {
    const [port] = await freePorts(1)
    const server = launchZooKeeper('--port', String(port), '--dir', directory)
    try {
      await use(`127.0.0.1:${port}`)
    } finally {
      // Only a process that exits gracefully fills the compile cache, which the next starts use.
      await server.end('SIGTERM', 10_000)
    }
  })

/** Apache ZooKeeper, with JVM flags tuned for a fast start. */
const apache: Start = async (use) => {
  const server = await startServer('zookeeper')
  try {
    await use(server.url)
  } finally {
    await server.stop()
  }
}

/** Measures the time from the start of a single server to its first acknowledged write. The sides take turns. */
export async function benchStarts(rounds: number): Promise<readonly Comparison[]> {
  const starts = [inProcess, asCommand, ...(isInstalled('zookeeper') ? [apache] : [])]
  const times = starts.map((): number[] => [])
  for (let round = 0; round < rounds; round++) {
    for (const [at, start] of starts.entries()) {
      const began = performance.now()
      await start(async (address) => {
        const clients = new ZooKeeperClients([address])
        const [caller] = await clients.open(1, 1)
        await caller?.create?.('first', 'write')
        times[at]?.push(performance.now() - began)
        clients.close()
      })
    }
  }
  const [own = [], command = [], other] = times
  const theirs = other && median(other)
  return [
    compared('the first startZooKeeper() of a process to its first write, ms', own[0] ?? 0, theirs),
    compared('startZooKeeper() to its first write, ms', median(own), theirs),
    compared('lockstep zookeeper to its first write, ms', median(command), theirs),
  ]
}
