/** Three members of `lockstep etcd` meet the same faults as three of etcd, and must give the same answers. */
import { hasServer, startEtcds } from '@lockstep/servers'
import { GrpcClient, type Response } from '@lockstep/testing/etcd-client'
import { expect, onTestFinished, test, vi } from 'vitest'
import { patiently, startMembers } from '../../etcd/members.ts'

interface Server {
  readonly url: string
  signal(signal: NodeJS.Signals): void
  /** Shuts it down, and resolves when it has ended. */
  end(): Promise<void>
  /** Starts it again. The original resolves only once it has a quorum. */
  again(): Promise<void>
}

async function ours(): Promise<Server[]> {
  return (await startMembers(3)).map((first) => {
    let member = first
    return {
      url: member.endpoint,
      signal: (signal) => void member.child.kill(signal),
      end: async () => {
        member.child.kill('SIGTERM')
        await member.finished
      },
      again: async () => {
        await member.finished
        member = await member.again()
      },
    }
  })
}

async function theirs(): Promise<Server[]> {
  return (await startEtcds([{}, {}, {}])).map((server) => {
    onTestFinished(() => server.kill().then(() => server.stop()))
    return {
      url: server.url,
      signal: (signal) => void process.kill(server.pid, signal),
      end: async () => {
        process.kill(server.pid, 'SIGTERM')
        await vi.waitFor(
          () => expect(() => process.kill(server.pid, 0)).toThrow('ESRCH'),
          patiently,
        )
      },
      again: () => server.restart(),
    }
  })
}

const bytes = (text: string): Buffer => Buffer.from(text)
const key = bytes('key')
const job = { key: bytes('job/'), range_end: bytes('job0') }
const contests = ['v3lockpb.Lock/Lock', 'v3electionpb.Election/Campaign']

function connect({ url }: Server): GrpcClient {
  const client = new GrpcClient(url)
  onTestFinished(() => client.close())
  return client
}

/** One call on a new connection. A starting etcd accepts that and stays silent, so the client keeps the time too. */
async function ask(server: Server, method: string, request: object = {}): Promise<Response> {
  const client = connect(server)
  const timer = setTimeout(() => client.close(), 1_500)
  const answer = await client.call(method, request, { 'grpc-timeout': '1S' })
  clearTimeout(timer)
  client.close()
  return answer
}

/** Repeats a call until it succeeds. */
function insist(server: Server, method: string, request: object = {}): Promise<Response> {
  return vi.waitFor(async () => {
    const answer = await ask(server, method, request)
    expect(answer).toHaveProperty('header')
    return answer
  }, patiently)
}

const told = ({ header, kvs = [] }: Response): unknown =>
  header === undefined ? 'no answer' : kvs.map(({ value = '' }) => atob(value))

async function leaderFirst(servers: readonly Server[]): Promise<Server[]> {
  return vi.waitFor(async () => {
    const statuses = await Promise.all(servers.map((one) => insist(one, 'Maintenance/Status')))
    const at = statuses.findIndex(({ header, leader }) => header.member_id === leader)
    expect(at).not.toBe(-1)
    return [servers[at]!, ...servers.toSpliced(at, 1)]
  }, patiently)
}

/** After each fault of the leader, the others keep its data and its lock, and a watch misses nothing. */
async function losingLeaders(servers: readonly Server[]): Promise<unknown[]> {
  const seen: unknown[] = []
  await insist(servers[0]!, contests[0]!, { name: bytes('held'), lease: 1 })
  for (const signal of ['SIGKILL', 'SIGSTOP', 'SIGTERM'] as const) {
    const [leader, follower, other] = await leaderFirst(servers)
    await insist(follower!, 'KV/Range', { key })
    const watch = await connect(follower!).watch('key')
    leader!.signal(signal)
    await insist(other!, 'KV/Put', { key, value: bytes(signal) })
    const { events } = await watch.until((response) => response.events)
    const { count } = await insist(follower!, 'KV/Range', { key: bytes('held/1') })
    if (signal === 'SIGSTOP') leader!.signal('SIGCONT')
    else await leader!.again()
    seen.push([atob(events[0].kv.value), count, told(await insist(leader!, 'KV/Range', { key }))])
  }
  return seen
}

/** A member without a quorum serves what it has, and its failed calls leave nothing behind. */
async function losingQuorum(servers: readonly Server[]): Promise<unknown[]> {
  const [a, b, alone] = await leaderFirst(servers)
  await insist(alone!, 'KV/Range', { key })
  for (const one of [a!, b!]) one.signal('SIGKILL')
  const leader = async () => (await insist(alone!, 'Maintenance/Status')).leader
  await expect.poll(leader, patiently).toBeUndefined()
  const seen = await Promise.all([
    ask(alone!, 'KV/Range', { key, serializable: true }),
    ask(alone!, 'KV/Range', { key }),
    ...[...contests, ...contests].map((one) => ask(alone!, one, { name: bytes('job'), lease: 1 })),
  ])
  const health = await ask(alone!, 'grpc.health.v1.Health/Check')
  await Promise.all([a!.again(), b!.again()])
  await insist(alone!, contests[0]!, { name: bytes('job'), lease: 2 })
  const { kvs } = await insist(b!, 'KV/Range', job)
  return [seen.map(told), health, kvs.map(({ lease }) => lease)]
}

/** A member that restarts alone serves nothing of the past. */
async function restartingAlone(servers: readonly Server[]): Promise<unknown[]> {
  const [alone, ...others] = servers
  await insist(alone!, 'KV/Range', { key })
  await Promise.all(servers.map((one) => one.end()))
  const started = alone!.again()
  await vi.waitFor(async () => {
    const { session } = connect(alone!)
    await new Promise((resolve, reject) => session.once('connect', resolve).once('error', reject))
  }, patiently)
  const watch = connect(alone!).open('Watch/Watch').send({ create_request: { key } })
  const read = { key, serializable: true }
  const early = await Promise.all([
    ask(alone!, 'KV/Range', read),
    ask(alone!, 'KV/Txn', { success: [{ request_range: read }] }),
    ...['Maintenance/HashKV', 'Cluster/MemberList', 'Lease/LeaseLeases'].map((one) =>
      ask(alone!, one),
    ),
    ask(alone!, 'Lease/LeaseTimeToLive', { ID: 1 }),
    ask(alone!, 'v3electionpb.Election/Leader', { name: bytes('job') }),
  ])
  const { status } = await ask(alone!, 'grpc.health.v1.Health/Check')
  const signal = AbortSignal.timeout(1_000)
  const probe = await fetch(`${alone!.url}/health?serializable=true`, { signal }).catch(() => {})
  await Promise.all([started, ...others.map((one) => one.again())])
  await watch.until(({ created }) => created)
  await insist(alone!, 'KV/Put', { key, value: bytes('after') })
  await watch.until(({ events }) => events)
  const isHealthy = status === 'SERVING' || probe?.ok === true
  return [early.map(told), isHealthy, atob(watch.events[0]?.kv.value)]
}

async function transcript(servers: readonly Server[]): Promise<unknown> {
  await insist(servers[0]!, 'KV/Range', { key })
  for (const ID of [1, 2]) await connect(servers[0]!).call('Lease/LeaseGrant', { ID, TTL: 600 })
  return {
    losingLeaders: await losingLeaders(servers),
    losingQuorum: await losingQuorum(servers),
    restartingAlone: await restartingAlone(servers),
  }
}

test.runIf(hasServer('etcd'))(
  'under the same faults, the members answer as those of etcd',
  { timeout: 300_000 },
  async () => {
    const [own, original] = await Promise.all([ours().then(transcript), theirs().then(transcript)])
    expect(own).toEqual(original)
  },
)
