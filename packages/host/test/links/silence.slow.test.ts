import { describe, expect, onTestFinished, test } from 'vitest'
import {
  type ClientOptions,
  connectClient,
  connectControl,
  type LiveClient,
  type NodeEvent,
  type NodeOptions,
  type RunningNode,
} from '../../src/index.ts'
import { clientOf, echo, started, watched } from '../cluster.ts'
import { temporaryDirectory } from '../temporary.ts'
import { relayTo, type Way } from './relay.ts'

const silenceMs = 200
const never = Number.POSITIVE_INFINITY
const ways: readonly (readonly Way[])[] = [['there', 'back'], ['there'], ['back']]

function clientAt(url: string, options: Partial<ClientOptions>): LiveClient {
  const client = connectClient({ cluster: 'test', nodes: { n1: url }, ...options })
  onTestFinished(() => client.close())
  return client
}

async function answers(client: LiveClient): Promise<boolean> {
  return (await client.call('n1', { type: 'echo' }, 600_000)) !== undefined
}

/** Starts an echoing node, and collects the names of its marks. */
async function marked(id: string, options: Partial<NodeOptions>) {
  const marks: string[] = []
  const onEvent = ({ name }: NodeEvent): void => void marks.push(name)
  const node = await started(id, echo, { ...options, onEvent })
  const count = (name: string): number => marks.filter((one) => one === name).length
  return { node, count }
}

/** Waits until a message from one node has reached the other. */
async function reaches(from: RunningNode, to: RunningNode): Promise<void> {
  const client = clientOf(from)
  const received = (): number => to.look().traffic[from.id]?.receivedMessages ?? 0
  const before = received()
  const pass = Object.assign({ type: 'pass' }, { to: to.id })
  await expect.poll(() => client.call(from.id, pass, 10).then(received)).toBeGreaterThan(before)
}

describe.each(ways.map((dead) => ({ dead })))('a link that dies silently ($dead)', ({ dead }) => {
  test('is dialled again by a peer', async () => {
    const n2 = await started('n2', echo, { silenceMs })
    const relay = await relayTo(n2.port)
    const { node: n1, count } = await marked('n1', { silenceMs, peers: { n2: relay.url } })
    n2.setPeers({ n1: n1.url })
    await reaches(n1, n2)
    relay.silence(...dead)
    await expect.poll(() => count('closed a silent link')).toBeGreaterThan(0)
    await reaches(n1, n2)
  })

  test('ends the calls of a client, which dials again and finds its place free', async () => {
    const { node, count } = await marked('n1', { silenceMs, linksMax: 1 })
    const relay = await relayTo(node.port)
    const client = clientAt(relay.url, { silenceMs })
    await expect.poll(() => answers(client)).toBe(true)
    relay.silence(...dead)
    expect(await answers(client)).toBe(false)
    await expect.poll(() => answers(client)).toBe(true)
    expect(count('closed a silent link')).toBeGreaterThan(0)
  })

  test('is closed by both ends of a control link', async () => {
    const { node, count } = await marked('n1', { silenceMs })
    const relay = await relayTo(node.port)
    const control = await connectControl(relay.url, 'test', undefined, { silenceMs })
    relay.silence(...dead)
    await expect(control.look()).rejects.toMatchObject({ code: 'unreachable' })
    await control.closed
    await expect.poll(() => count('closed a silent link')).toBe(1)
  })
})

test.each(['its disk', 'an empty disk'])(
  'a peer that comes back with %s is dialled without a wait for the silence',
  async (disk) => {
    const directory = await temporaryDirectory()
    const first = await started('n2', echo, { directory, silenceMs: never })
    const relay = await relayTo(first.port)
    const n1 = await started('n1', echo, { silenceMs: never, peers: { n2: relay.url } })
    first.setPeers({ n1: n1.url })
    await reaches(n1, first)
    relay.silence('there', 'back')
    await first.stop()
    const options = { port: first.port, peers: { n1: n1.url }, silenceMs: never }
    const again = await started(
      'n2',
      echo,
      disk === 'its disk' ? { ...options, directory } : options,
    )
    await reaches(n1, again)
  },
)

test('a peer that dials again within one incarnation does not break the way back', async () => {
  const { node: n1, count } = await marked('n1', {})
  const n2 = await started('n2', echo, { peers: { n1: n1.url } })
  n1.setPeers({ n2: n2.url })
  await Promise.all([reaches(n1, n2), reaches(n2, n1)])
  n2.setPeers({})
  n2.setPeers({ n1: n1.url })
  await reaches(n2, n1)
  expect(count('lost a peer')).toBe(0)
})

describe('the fault `silence`', () => {
  test('closes nothing, while new connections work, until a heal breaks the old ones', async () => {
    const node = await started('n1', echo, { silenceMs: never })
    const { control } = await watched(node)
    const old = clientAt(node.url, { silenceMs: never })
    expect(await answers(old)).toBe(true)
    await control.fault({ do: 'silence', node: 'n1' })
    let outcome: boolean | undefined
    const asked = answers(old).then((answered) => (outcome = answered))
    expect(await answers(clientAt(node.url, {}))).toBe(true)
    expect(outcome).toBeUndefined()
    await control.fault({ do: 'heal' })
    expect(await asked).toBe(false)
    await expect.poll(() => answers(old)).toBe(true)
  })

  test('is noticed by each end for itself', async () => {
    const n1 = await marked('n1', { silenceMs })
    const n2 = await marked('n2', { silenceMs, peers: { n1: n1.node.url } })
    n1.node.setPeers({ n2: n2.node.url })
    await Promise.all([reaches(n1.node, n2.node), reaches(n2.node, n1.node)])
    await (await watched(n1.node)).control.fault({ do: 'silence', node: 'n1' })
    for (const { count } of [n1, n2])
      await expect.poll(() => count('closed a silent link')).toBeGreaterThanOrEqual(2)
    await Promise.all([reaches(n1.node, n2.node), reaches(n2.node, n1.node)])
  })
})

test.each([0, -1, Number.NaN])('a silenceMs of %d is refused', async (bad) => {
  await expect(started('n1', echo, { silenceMs: bad })).rejects.toMatchObject({ code: 'bad-limit' })
})
