import { once } from 'node:events'
import { connect as connectTcp } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { type Certificate, hasOpenssl, selfSigned } from '@lockstep/servers'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import {
  connectClient,
  connectControl,
  type NodeEvent,
  type RunningNode,
  type TlsOptions,
} from '../../src/index.ts'
import { handshakesMin } from '../../src/links/server.ts'
import { echo, started } from '../cluster.ts'

const patiently = { timeout: 50_000 }

/** A client, and the texts of its refusals. */
function dial(node: RunningNode, tls: TlsOptions | undefined, host = '127.0.0.1') {
  const refusals: string[] = []
  const client = connectClient({
    cluster: 'test',
    nodes: { [node.id]: `${host}:${node.port}` },
    tls,
    onRefused: (_, code, text) => refusals.push(`${code}: ${text}`),
  })
  onTestFinished(() => client.close())
  return { client, refusals, echoed: () => client.call(node.id, { type: 'echo' }, 50_000) }
}

describe.runIf(hasOpenssl())('links with TLS', () => {
  let certificates: readonly Certificate[]
  let ours: TlsOptions
  let theirs: TlsOptions

  beforeAll(async () => {
    certificates = await Promise.all([selfSigned(), selfSigned()])
    ;[ours, theirs] = certificates.map(({ cert, key }) => ({ cert, key, ca: cert })) as [
      TlsOptions,
      TlsOptions,
    ]
  })

  afterAll(() => Promise.all(certificates.map((one) => one.remove())))

  test('carry the messages of clients, peers and control, whatever the scheme of their addresses', async () => {
    const received: string[] = []
    const n2 = await started(
      'n2',
      (context) => ({ ...echo(context), receive: (from) => void received.push(from) }),
      { tls: ours },
    )
    const n1 = await started('n1', echo, { tls: ours, peers: { n2: `ws://127.0.0.1:${n2.port}` } })
    n2.setPeers({ n1: n1.url })
    const { client, echoed } = dial(n1, ours)
    expect(await echoed()).toMatchObject({ type: 'echoed' })
    await client.call('n1', Object.assign({ type: 'pass', to: 'n2' }), 1)
    await expect.poll(() => received, patiently).toEqual(['n1'])
    await using control = await connectControl(n1.url, 'test', undefined, { tls: ours })
    expect(await control.look()).toMatchObject({ id: 'n1' })
  })

  test('new connections use renewed certificates at both ends, and the last good ones meanwhile', async () => {
    const warned = vi.spyOn(process, 'emitWarning').mockReturnValue()
    onTestFinished(() => warned.mockRestore())
    let current = ours
    const renewing = { ...ours, renew: () => current }
    const node = await started('n1', echo, { tls: renewing })
    current = { ...ours, cert: theirs.cert }
    expect(await dial(node, ours).echoed()).toMatchObject({ type: 'echoed' })
    expect(JSON.stringify(warned.mock.calls)).toContain('their renewal failed')
    current = theirs
    expect(await dial(node, renewing).echoed()).toMatchObject({ type: 'echoed' })
    expect(await dial(node, { ...ours, ca: theirs.ca }).echoed()).toBeUndefined()
  })

  test.for([
    ['no certificate', () => ({ ca: ours.ca }), 'admits only certificates'],
    [
      'a certificate of another authority',
      () => ({ ...theirs, ca: ours.ca }),
      'admits only certificates',
    ],
    ['another authority for the node', () => ({ ...ours, ca: theirs.ca }), 'is not trusted'],
  ] as const)('a client with %s hears why it is refused', async ([, tlsOf, text]) => {
    const node = await started('n1', echo, { tls: ours })
    const { refusals, echoed } = dial(node, tlsOf())
    expect(await echoed()).toBeUndefined()
    expect(refusals[0]).toMatch(new RegExp(`^bad-tls: .*${text}`))
    await expect(
      connectControl(node.url, 'test', undefined, { tls: tlsOf() }),
    ).rejects.toMatchObject({ code: 'refused', message: expect.stringContaining(text) })
  })

  test('a node must have the certificate of the host that is dialled', async () => {
    const node = await started('n1', echo, { tls: ours })
    const { refusals, echoed } = dial(node, ours, 'localhost')
    expect(await echoed()).toBeUndefined()
    expect(refusals[0]).toContain('is not trusted')
  })

  test('neither side falls back to a link without TLS, and one of them says so', async () => {
    const events: NodeEvent[] = []
    const secure = await started('n1', echo, { tls: ours, onEvent: (event) => events.push(event) })
    expect(await dial(secure, undefined).echoed()).toBeUndefined()
    await expect.poll(() => JSON.stringify(events), patiently).toContain('without TLS')
    const plain = await started('n2', echo)
    const { refusals, echoed } = dial(plain, ours)
    expect(await echoed()).toBeUndefined()
    expect(refusals[0]).toContain('does not speak TLS')
  })

  test('a session that never had a certificate is not admitted when it is resumed', async () => {
    const node = await started('n1', echo, { tls: ours })
    const options = { host: '127.0.0.1', port: node.port, ca: certificates[0]?.cert }
    const first = connectTls(options).resume()
    const [session] = await once(first, 'session')
    first.destroy()
    const second = connectTls({ ...options, session })
    second.write(
      'GET /link HTTP/1.1\r\nHost: n1\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n',
    )
    const [answer] = await once(second, 'data')
    expect([second.isSessionReused(), String(answer).slice(0, 12)]).toEqual([true, 'HTTP/1.1 401'])
    second.destroy()
  })

  test('an established link has left the lobby, and a stalled handshake does not hold up the end', async () => {
    const node = await started('n1', echo, {
      tls: { ...ours, clientCertAuth: false },
      linksMax: 1,
      handshakeMs: 200_000,
    })
    await using control = await connectControl(node.url, 'test', undefined, {
      tls: { ca: ours.ca },
    })
    const silent = Array.from({ length: handshakesMin + 1 }, () =>
      connectTcp(node.port, '127.0.0.1')
        .on('error', () => {})
        .resume(),
    )
    await Promise.any(silent.map((socket) => once(socket, 'close')))
    expect(await control.look()).toMatchObject({ id: 'n1' })
    await node.stop()
  })

  test.for([
    ['a file name for a content', () => ({ ...ours, ca: 'ca.pem' }), 'bad-tls'],
    ['the key of another certificate', () => ({ ...ours, key: theirs.key }), 'bad-tls'],
    ['no certificate', () => ({ ca: ours.ca }), 'bad-tls'],
    [
      'clientCertAuth without a ca',
      () => ({ ...ours, ca: undefined, clientCertAuth: true }),
      'bad-tls',
    ],
    ['an unknown name', () => ({ cert: ours.cert, key: ours.key, caCert: ours.ca }), 'bad-limit'],
  ] as const)('a node with %s does not start', async ([, tlsOf, code]) => {
    await expect(started('n1', echo, { tls: tlsOf() })).rejects.toMatchObject({ code })
  })
})
