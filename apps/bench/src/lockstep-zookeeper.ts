/** Our ZooKeeper-compatible server, started as users start it. */
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { freePorts, ServerProcess, temporaryDirectory } from '@lockstep/servers'
import { ZooKeeperClients, type ZooKeeperStore } from './zookeeper-store.ts'

const command = fileURLToPath(import.meta.resolve('@lockstep/cli/bin/lockstep.js'))

/** Runs `lockstep zookeeper` in a process of its own. */
export function launchZooKeeper(...args: readonly string[]): ServerProcess {
  return ServerProcess.launch({
    file: process.execPath,
    arguments: [command, 'zookeeper', ...args],
  })
}

/** Three processes of `lockstep zookeeper`, with the timeouts of ZooKeeper's own example. */
export async function startEnsemble(): Promise<Pick<ZooKeeperStore, 'pids' | 'open' | 'stop'>> {
  const directory = await temporaryDirectory('lockstep-bench-')
  const ports = await freePorts(6)
  const members = [0, 1, 2].map((at) => `server.${at}=127.0.0.1:${ports[3 + at]}:0;${ports[at]}`)
  const servers: ServerProcess[] = []
  for (const at of members.keys()) {
    const dataDir = join(directory.path, String(at))
    const lines = [`dataDir=${dataDir}`, 'tickTime=2000', 'syncLimit=5', ...members]
    await mkdir(dataDir)
    await writeFile(join(dataDir, 'myid'), String(at))
    await writeFile(join(dataDir, 'zoo.cfg'), lines.join('\n'))
    servers.push(launchZooKeeper(join(dataDir, 'zoo.cfg')))
  }
  const clients = new ZooKeeperClients(ports.slice(0, 3).map((port) => `127.0.0.1:${port}`))
  return {
    pids: servers.map(({ pid }) => pid),
    open: (connections, callers) => clients.open(connections, callers),
    stop: async () => {
      clients.close()
      await Promise.all(servers.map((server) => server.end('SIGTERM', 10_000)))
      await directory.remove()
    },
  }
}
