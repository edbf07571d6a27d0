/** Three servers of `lockstep zookeeper` meet the same faults as three of ZooKeeper, and must give the same answers. */
import { hasServer, startZooKeepers } from '@lockstep/servers'
import { exchange, op, type Session, WireClient } from '@lockstep/testing/zookeeper-client'
import { expect, onTestFinished, test, vi } from 'vitest'
import { patiently, startEnsemble } from '../../zookeeper/ensemble.ts'

interface Server {
  readonly port: number
  signal(signal: NodeJS.Signals): void
  /** Starts it again. The original resolves only once it has a quorum. */
  again(): Promise<void>
}

const timeouts = { tickTime: '500', initLimit: '20', syncLimit: '5' }
const [ephemeral, timeoutMs] = [1, 120_000]

async function ours(): Promise<Server[]> {
  const ensemble = await startEnsemble(Object.entries(timeouts).map((pair) => pair.join('=')))
  onTestFinished(() => ensemble.stop())
  return ensemble.ports.map((port, at) => ({
    port,
    signal: (signal) => ensemble.signal(at, signal),
    again: () => ensemble.kill(at, 'SIGTERM').then(() => ensemble.start(at)),
  }))
}

async function theirs(): Promise<Server[]> {
  return (await startZooKeepers(3, { settings: timeouts })).map((server) => {
    onTestFinished(() => server.kill().then(() => server.stop()))
    return {
      port: server.port,
      signal: (signal) => void process.kill(server.pid, signal),
      again: () => server.restart(),
    }
  })
}

/** A starting ZooKeeper never answers on some of its first connections. */
function within<Value>(answer: Promise<Value>): Promise<Value> {
  const late = new Promise<never>((_, reject) => {
    setTimeout(reject, 5_000, new Error('no answer')).unref()
  })
  return Promise.race([answer, late])
}

const srvr = async ({ port }: Server) => String(await within(exchange(port, 'srvr')))

function awaitSaying(server: Server, text: string): Promise<string> {
  return vi.waitFor(async () => {
    const said = await srvr(server)
    expect(said).toContain(text)
    return said
  }, patiently)
}

async function leaderFirst(servers: readonly Server[]): Promise<Server[]> {
  return vi.waitFor(async () => {
    const said = await Promise.all(servers.map((one) => awaitSaying(one, 'Mode: ')))
    const leads = said.map((text) => text.includes('Mode: leader'))
    expect(leads.filter(Boolean)).toHaveLength(1)
    const at = leads.indexOf(true)
    return [servers[at]!, ...servers.toSpliced(at, 1)]
  }, patiently)
}

/** Opens or resumes a session, as soon as the server lets it. */
function attach({ port }: Server, session: Partial<Session> = { timeoutMs }): Promise<WireClient> {
  return vi.waitFor(async () => {
    const client = await within(WireClient.open(port, session))
    onTestFinished(() => void client.socket.destroy())
    expect(client.session).toBeDefined()
    return client
  }, patiently)
}

/** What a session sees at a server: whether it has survived, the znodes, and who owns its lock. */
async function viewOf(server: Server, session: Session): Promise<unknown> {
  const client = await attach(server, session)
  const { names } = await client.ask(op.children('/app'))
  const { stat } = await client.ask(op.exists('/app/lock'))
  return { isSame: client.session?.id === session.id, names, isOwner: stat?.owner === session.id }
}

/** Whether a server that says it does not serve lets anybody in. */
async function admissions(server: Server, session: Session): Promise<unknown> {
  const said = await awaitSaying(server, 'not currently serving')
  const clients = await Promise.all([{}, session].map((one) => WireClient.open(server.port, one)))
  return [said, clients.map((client) => client.session)]
}

async function transcript(servers: readonly Server[]): Promise<unknown[]> {
  const seen: unknown[] = []
  const first = await attach(servers[0]!)
  const session = first.session!
  await first.ask(op.create('/app'))
  await first.ask(op.create('/app/lock', '', ephemeral))

  for (const signal of ['SIGKILL', 'SIGSTOP', 'SIGTERM'] as const) {
    const [leader, follower, other] = await leaderFirst(servers)
    const client = await attach(follower!, session)
    const { error } = await client.ask(op.create(`/app/before-${signal}`))
    leader!.signal(signal)
    // A follower that loses its leader drops its clients.
    await client.closed
    seen.push([signal, error, await viewOf(other!, session)])
    if (signal === 'SIGSTOP') leader!.signal('SIGCONT')
    else await leader!.again()
    await leaderFirst(servers)
    seen.push(await viewOf(leader!, session))
  }

  // The quorum is lost, and the last server refuses a write, which leaves nothing behind.
  const [a, b, alone] = await leaderFirst(servers)
  const client = await attach(alone!, session)
  for (const one of [a!, b!]) one.signal('SIGKILL')
  seen.push(await admissions(alone!, session))
  seen.push(await client.ask(op.create('/app/refused', '', ephemeral)))

  // It restarts alone, and serves nothing until the others are back.
  alone!.signal('SIGKILL')
  const started = a!.again()
  seen.push(await admissions(a!, session))
  await Promise.all([started, b!.again()])
  return [...seen, await viewOf(a!, session)]
}

test.runIf(hasServer('zookeeper'))(
  'under the same faults, the servers answer as those of ZooKeeper',
  { timeout: 300_000 },
  async () => {
    const [own, original] = await Promise.all([ours().then(transcript), theirs().then(transcript)])
    expect(own).toEqual(original)
  },
)
