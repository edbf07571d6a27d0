import { EventEmitter, once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import type { Socket } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { assert } from '@lockstep/process'
import { startCommand } from '@lockstep/process/internal/node'
import {
  freePorts,
  temporaryDirectory,
  zooKeeperClassPath,
  zooKeeperLeader,
} from '@lockstep/servers'
import { delayBetween } from '../case.ts'
import { at, type Deployment, type Operation, startOn, type Trial } from './deployment.ts'
import { firstBytesOf, type Machine, machinesAt } from './network.ts'

const jvmFlags = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1']
/** A learner dials its leader five times, 100 ms apart (`Learner.connectToLeader`). */
const redial = { times: 4, pauseMs: 100 }

interface Member {
  readonly machine: Machine
  readonly id: number
  readonly isObserver: boolean
  readonly quorumPort: number
  readonly electionPort: number
}

/**
 * A server tells its peers its own address, and they dial that. So all servers share one `zoo.cfg` with host names,
 * and each has a hosts file in which its peers' names lead to its own proxies.
 */
export async function deployZooKeeper(trial: Trial): Promise<Deployment> {
  const { one, network, cleanup } = trial
  const members = await membersOf(trial)
  const directory = await temporaryDirectory('lockstep-hosts-')
  cleanup.defer(() => directory.remove())
  const hostsOf = ({ id }: Member): string => join(directory.path, String(id))
  for (const member of members)
    await writeFile(hostsOf(member), await linkToPeers(trial, member, members))
  const ensemble = members.map(({ id, quorumPort, electionPort, isObserver }) => [
    `server.${id}`,
    `zk${id}:${quorumPort}:${electionPort}${isObserver ? ':observer' : ''}`,
  ])
  const machines = members.map(({ machine }) => machine)
  const settingsOf = (machine: Machine): Record<string, string> => {
    const member = at(members, machines.indexOf(machine))
    return {
      ...Object.fromEntries(ensemble),
      myid: String(member.id),
      peerType: member.isObserver ? 'observer' : 'participant',
      tickTime: String(one.timeoutMs),
      initLimit: '10',
      syncLimit: '5',
      JVMFLAGS: [...jvmFlags, `-Djdk.net.hosts.file=${hostsOf(member)}`].join(' '),
    }
  }
  // A bare quorum starts first. It needs every vote, so it elects the highest id.
  const quorum = (one.servers.length >> 1) + 1
  const servers = [
    ...(await startOn(trial, 'zookeeper', machines.slice(0, quorum), settingsOf)),
    ...(await startOn(trial, 'zookeeper', machines.slice(quorum), settingsOf)),
  ]
  if ((await zooKeeperLeader([at(servers, 0).server])) === undefined)
    throw new Error("ZooKeeper has elected another leader than the case's first server.")
  const ports = await Promise.all(
    machinesAt(one.clients).map((client) => {
      const delays = machines.map(({ site }) => delayBetween(one, client.site, site))
      const nearest = servers.filter((_, index) => delays[index] === Math.min(...delays))
      return network.nearestFirst(client, one.knowsAllServers ? servers : nearest)
    }),
  )
  return { servers, ...(await startClients(trial, ports)) }
}

/** The voters' ids descend from the first server's. The observers' ids come after the voters'. */
async function membersOf({ one }: Trial): Promise<readonly Member[]> {
  const machines = machinesAt(one.servers + one.observers)
  const ports = await freePorts(2 * machines.length)
  const voters = one.servers.length
  return machines.map((machine, index) => ({
    machine,
    id: index < voters ? voters - index : index + 1,
    isObserver: index >= voters,
    quorumPort: at(ports, 2 * index),
    electionPort: at(ports, 2 * index + 1),
  }))
}

/** Starts the proxies of one server on a loopback address of its own, and returns its hosts file. */
async function linkToPeers(
  { network }: Trial,
  self: Member,
  members: readonly Member[],
): Promise<string> {
  const host = proxyHostOf(self)
  const peers = members.filter((member) => member !== self)
  for (const peer of peers) {
    const { machine, quorumPort, electionPort } = peer
    const through = (port: number) => ({ to: port, listen: { host, port } })
    await network.link(self.machine, machine, { ...through(quorumPort), redial })
    await network.proxy({
      ...through(electionPort),
      pathOf: async (socket) => {
        await translateGreeting(socket, peer)
        return network.path(() => self.machine, machine)
      },
    })
  }
  const lines = [`127.0.0.1 localhost zk${self.id}`, ...peers.map(({ id }) => `${host} zk${id}`)]
  return lines.join('\n')
}

function proxyHostOf({ id }: Member): string {
  assert(id <= 9, 'the address is as long as the one that it replaces in a greeting')
  return `127.0.1.${id}`
}

/**
 * A connection for elections begins with the sender's IP address, and a receiver with a higher id closes it and dials
 * that address. It must lead to the receiver's own proxy, or the votes would have no delay and cross a partition.
 */
async function translateGreeting(socket: Socket, receiver: Member): Promise<void> {
  const greeting = (await firstBytesOf(socket)).toString('latin1')
  const translated = greeting.replace('127.0.0.1:', `${proxyHostOf(receiver)}:`)
  socket.unshift(Buffer.from(translated, 'latin1'))
}

/** Starts one JVM with a session for each list of ports. */
async function startClients(
  { one, cleanup }: Trial,
  ports: readonly (readonly number[])[],
): Promise<Pick<Deployment, 'version' | 'clients'>> {
  const connectStrings = ports.map((list) => list.map((port) => `127.0.0.1:${port}`).join())
  const program = [
    ['-cp', zooKeeperClassPath, '-Dorg.slf4j.simpleLogger.defaultLogLevel=off'],
    [join(import.meta.dirname, 'Client.java'), ...connectStrings],
  ].flat()
  const java = startCommand('java', [...jvmFlags, ...program], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const { stdin, stdout } = java
  assert(stdin !== null && stdout !== null, 'both are pipes')
  const ended = new AbortController()
  const { signal } = ended
  java.once('close', () => ended.abort()).once('error', (error) => ended.abort(error))
  stdin.on('error', (error) => ended.abort(error))
  cleanup.defer(() => void java.kill('SIGKILL'))
  const lines = createInterface(stdout)
  const [version] = await once(lines, 'line', { signal })
  const answers = new EventEmitter()
  lines.on('line', (line) => answers.emit(line.split(' ')[0] ?? '', line.endsWith('true')))
  const clients = ports.map(
    (_, session): Operation =>
      async () => {
        stdin.write(`${session} ${one.figure === 'read' ? 'read' : 'write'}\n`)
        const [isAcknowledged] = await once(answers, String(session), { signal })
        return isAcknowledged === true
      },
  )
  return { version: `ZooKeeper ${String(version).split('-')[0]}`, clients }
}
