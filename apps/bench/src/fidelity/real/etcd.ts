import type { ClientHttp2Session } from 'node:http2'
import type { Socket } from 'node:net'
import { freePorts } from '@lockstep/servers'
import { bytesField, type Fields, fieldsOf, numberField } from '../../grpc.ts'
import { call, callOnce, openConnection } from '../../grpc-calls.ts'
import { at, type Deployment, type Operation, startOn, type Trial, until } from './deployment.ts'
import { firstBytesOf, type Machine, machinesAt } from './network.ts'

const urlOf = (port: number): string => `http://127.0.0.1:${port}`

/** All members dial the same advertised URL of a peer, so its proxy tells them apart by a header. */
export async function deployEtcd(trial: Trial): Promise<Deployment> {
  const { one, network } = trial
  const machines = machinesAt(one.servers)
  const peerPorts = await freePorts(machines.length)
  const byId = new Map<string, Machine>()
  const advertised = await Promise.all(
    machines.map((machine, index) =>
      network.proxy({
        to: at(peerPorts, index),
        pathOf: async (socket) => {
          const id = await senderOf(socket)
          return network.path(() => byId.get(id), machine)
        },
      }),
    ),
  )
  const servers = await startOn(trial, 'etcd', machines, (machine) => {
    const index = machines.indexOf(machine)
    return {
      name: `e${index}`,
      'initial-cluster': advertised.map((port, peer) => `e${peer}=${urlOf(port)}`).join(),
      'listen-peer-urls': urlOf(at(peerPorts, index)),
      'initial-advertise-peer-urls': urlOf(at(advertised, index)),
      'election-timeout': String(one.timeoutMs),
      'log-level': 'info',
    }
  })
  const statuses = await Promise.all(servers.map(({ port }) => statusOf(port)))
  for (const [index, { id }] of statuses.entries()) byId.set(id.toString(16), at(machines, index))
  const { id: first, version } = at(statuses, 0)
  await until('the first member to lead', async () => {
    const { leader } = await statusOf(at(servers, 0).port)
    const leading = servers[statuses.findIndex(({ id }) => id === leader)]
    if (leader !== first && leading !== undefined)
      await maintain(leading.port, 'MoveLeader', numberField(1, first))
    return leader === first
  })
  const clients = machinesAt(one.clients).map(async (client) =>
    clientOf(trial, await network.nearestFirst(client, servers)),
  )
  return { version: `etcd ${version}`, servers, clients: await Promise.all(clients) }
}

/** The member id in a peer's first request. The probes of a peer's health have none. */
async function senderOf(socket: Socket): Promise<string> {
  const head = await firstBytesOf(socket)
  socket.unshift(head)
  return /^X-Server-From: (\w+)/im.exec(head.toString('latin1'))?.[1] ?? ''
}

function maintain(port: number, method: string, request: Uint8Array): Promise<Fields> {
  return callOnce(urlOf(port), `/etcdserverpb.Maintenance/${method}`, request, 10_000)
}

async function statusOf(port: number): Promise<{ id: bigint; leader: unknown; version: string }> {
  const status = await maintain(port, 'Status', Buffer.alloc(0))
  const [header, version] = [status.get(1), status.get(2)]
  const id = header instanceof Uint8Array ? fieldsOf(header).get(2) : undefined
  if (typeof id !== 'bigint' || !(version instanceof Uint8Array))
    throw new Error("etcd's status lacks the member's id or its version.")
  return { id, leader: status.get(4), version: Buffer.from(version).toString() }
}

/** A client that stays with a member until an attempt fails or times out, and then takes the next. */
function clientOf({ one, cleanup }: Trial, ports: readonly number[]): Operation {
  const key = bytesField(1, 'key')
  const [method, request] =
    one.figure === 'read' ? ['Range', key] : ['Put', Buffer.concat([key, bytesField(2, 'value')])]
  let turn = 0
  let session: ClientHttp2Session | undefined
  cleanup.defer(() => session?.destroy())
  return async () => {
    for (let attempts = 0; attempts < ports.length; attempts++, turn++) {
      session ??= openConnection(urlOf(at(ports, turn % ports.length)))
      const current = session
      const timer = setTimeout(() => current.destroy(), one.attemptMs)
      try {
        await call(current, `/etcdserverpb.KV/${method}`, request, one.attemptMs)
        return true
      } catch {
        current.destroy()
        session = undefined
      } finally {
        clearTimeout(timer)
      }
    }
    return false
  }
}
