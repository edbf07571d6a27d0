import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Visitor } from '@lockstep/testing/visitor'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { labNamed } from '../../../src/areas.ts'
import { type ServerOptions, startServer } from '../../../src/server/server.ts'
import { liveLimits } from '../../../src/session/live-protocol.ts'

const secret = 'the-secret-of-this-test'
const raft = { type: 'go-live', lab: 'raft', nodes: 1 } as const
const crash = { type: 'fault', at: 0, fault: { do: 'crash', node: 'n1' } } as const
let page = ''

beforeAll(async () => {
  page = await mkdtemp(join(tmpdir(), 'lockstep-test-'))
  await writeFile(join(page, 'index.html'), '<html data-session="worker">')
})

afterAll(() => rm(page, { recursive: true, force: true }))

async function serve(options: Partial<ServerOptions> = {}) {
  const server = await startServer({ host: '127.0.0.1', port: 0, page, live: true, ...options })
  onTestFinished(() => server.close())
  const connect = (headers = {}, path?: string) => Visitor.connect(server.url, headers, path)
  const listed = async (key = secret) =>
    (await fetch(`${server.url}live`, { headers: { 'lockstep-secret': key } })).json()
  const owner = await connect()
  const start = async () => {
    await owner.ask({ ...raft, ...(options.secret && { secret }) })
    await owner.sees('judged')
    return owner.latest.attached?.run ?? ''
  }
  return { server, connect, listed, owner, start }
}

describe('a live run of a server with a secret', { timeout: 120_000 }, () => {
  test('gives each visitor only the right of their key', async () => {
    const { connect, listed, owner, start } = await serve({ secret })
    const run = await start()
    const [watch, act] = [await owner.issue('watch'), await owner.issue('act')]
    const [stranger, viewer, guest] = await Promise.all([connect(), connect(), connect()])
    for (const shown of [{}, { secret: watch }, { secret: act }, { secret: secret.slice(1) }])
      expect(await stranger.ask({ ...raft, ...shown })).toMatchObject({ code: 'forbidden' })
    for (const key of [{}, { key: '' }, { key: run }, { secret: act }, { key: '', secret }])
      expect(await stranger.ask({ type: 'attach', run, ...key })).toMatchObject({
        code: 'forbidden',
      })
    expect(await stranger.ask(crash)).toMatchObject({ type: 'refused' })
    expect([await listed(act), await listed()]).toMatchObject([[], [{ id: run, lab: 'raft' }]])

    await viewer.ask({ type: 'attach', run, key: watch })
    await guest.ask({ type: 'attach', run, key: act })
    const owning = [
      { type: 'members', change: { do: 'add', node: 'n2' } },
      { type: 'link', right: 'act', do: 'issue' },
      ...(['conclude', 'save-history', 'end-live'] as const).map((type) => ({ type })),
    ] as const
    const acting = [
      crash,
      { type: 'operate', at: 0, line: 'get x' },
      { type: 'rename', name: 'a' },
    ] as const
    for (const request of [...owning, ...acting])
      expect(await viewer.ask(request)).toMatchObject({ code: 'forbidden' })
    for (const request of owning)
      expect(await guest.ask(request)).toMatchObject({ code: 'forbidden' })

    await guest.ask({ type: 'rename', name: '<张三> {@by}' })
    expect(await guest.ask({ type: 'operate', at: 0, line: 'put q 7' })).toMatchObject({
      type: 'done',
    })
    const long = { type: 'operate', at: 0, line: `put q ${'7'.repeat(300)}` } as const
    expect(await guest.ask(long)).toMatchObject({ code: 'too-long' })
    const pause = { do: 'pause', node: 'you' } as const
    expect(await guest.ask({ ...crash, fault: pause })).toMatchObject({ code: 'forbidden' })
    const cut = { do: 'cut', from: 'n1', to: 'nobody' } as const
    expect(await guest.ask({ ...crash, fault: cut })).toMatchObject({ type: 'refused' })
    expect(await guest.ask(crash)).toMatchObject({ type: 'done' })
    const { actions } = await viewer.sees('actions', (one) => one.actions.length === 2)
    expect(actions.map(({ by }) => by)).toEqual(['g1', 'g1'])
    await expect
      .poll(() => viewer.sentences, { timeout: 30_000 })
      .toContain('n1 crashes, caused by <张三> {@by} #1')
    await owner.sees('gateway')
    for (const { latest, gaps } of [viewer, guest])
      expect([latest.gateway, latest.links, latest.attached?.origins, gaps]).toEqual([
        undefined,
        undefined,
        undefined,
        0,
      ])
    expect(Object.keys(stranger.latest)).toEqual(['ready', 'refused'])

    await owner.ask({ type: 'link', right: 'act', do: 'withdraw' })
    expect(await guest.sees('detached')).toMatchObject({ code: 'withdrawn' })
    expect(await guest.ask({ ...crash, fault: { do: 'heal' } })).toMatchObject({ type: 'refused' })
    expect(await owner.issue('act')).not.toBe(act)
    expect(await guest.ask({ type: 'attach', run, key: act })).toMatchObject({ code: 'forbidden' })
    expect(viewer.latest.detached).toBeUndefined()

    await owner.ask({ type: 'end-live' })
    expect(await viewer.sees('detached')).toMatchObject({ code: 'ended' })
    expect(await viewer.ask({ type: 'attach', run, key: watch })).toMatchObject({ code: 'ended' })
  })

  test('lets no guest cut the host off', async () => {
    const { connect, owner } = await serve({ secret })
    await owner.ask({ ...raft, secret })
    await owner.sees('judged')
    const guest = await connect()
    await guest.ask({
      type: 'attach',
      run: owner.latest.attached.run,
      key: await owner.issue('act'),
    })
    await guest.ask({ type: 'rename', name: 'Li' })
    await owner.sees('clients', ({ names }) => names.flat().includes('Li #1'))
    await guest.sees('operations')
    const cut = { ...crash, fault: { do: 'partition', groups: [['you'], ['n1']] } } as const
    expect(await guest.ask(cut)).toMatchObject({ code: 'forbidden' })
    expect(await owner.ask(cut)).toMatchObject({ type: 'done' })
    const { text } = await owner.ask({ type: 'save-history' })
    expect(text).toContain('"do":"partition"')
    expect(text).not.toContain((await owner.sees('gateway')).endpoints)
  })

  test('refuses a viewer or a run too many, and always has room for its owner', async () => {
    const { connect, owner, start } = await serve({ secret, liveRunsMax: 1 })
    const run = await start()
    const key = await owner.issue('watch')
    for (let count = 0; count < liveLimits.viewers; count++)
      expect(await (await connect()).ask({ type: 'attach', run, key })).toMatchObject({
        type: 'opened',
      })
    const late = await connect()
    expect(await late.ask({ type: 'attach', run, key })).toMatchObject({ code: 'too-many' })
    expect(await late.ask({ ...raft, secret })).toMatchObject({ code: 'too-many' })
    // Connections that attach to nothing give way to newer ones.
    const oldest = once((await connect()).socket, 'close')
    for (let count = 0; count < 260; count++) await connect()
    await oldest
    expect(await (await connect()).ask({ type: 'attach', run, secret })).toMatchObject({
      type: 'opened',
    })
  })
})

describe('a live run on loopback', { timeout: 120_000 }, () => {
  test('outlives its page, and ends some time after the last one has left', async () => {
    const { connect, listed, owner, start } = await serve({ lingerMs: 5_000 })
    const run = await start()
    await owner.ask({ type: 'operate', at: 0, line: 'put q 7' })
    const again = await connect()
    owner.socket.terminate()
    await expect.poll(listed).toMatchObject([{ viewers: 0, endsInMs: expect.any(Number) }])
    // The browser may still have the secret of an earlier server at this address.
    await again.ask({ type: 'attach', run, secret })
    expect(await listed()).toEqual([expect.not.objectContaining({ endsInMs: expect.anything() })])
    expect(await again.ask({ type: 'operate', at: 0, line: 'get q' })).toMatchObject({
      text: 'get q → 7',
    })
    again.socket.close()
    await expect.poll(listed, { timeout: 30_000 }).toEqual([])
  })

  test('that a session started gives way once it is abandoned, and ends when that session opens a simulation', async () => {
    const { connect, listed } = await serve({ liveRunsMax: 1 })
    const earlier = await connect({}, 'session')
    await earlier.ask(raft)
    earlier.socket.close()
    await expect.poll(listed).toMatchObject([{ viewers: 0 }])
    const tab = await connect({}, 'session')
    expect(await tab.ask(raft)).toMatchObject({ type: 'opened' })
    expect(await listed()).toHaveLength(1)
    const { scenario } = labNamed('raft').experiments[0] ?? labNamed('raft')
    expect(await tab.ask({ type: 'open', scenario })).toMatchObject({ world: 'simulated' })
    expect(await listed()).toEqual([])
  })

  test('is not started through a proxy, nor from a file that a page names', async () => {
    const { connect, listed, owner } = await serve()
    const proxied = await connect({ 'x-forwarded-for': '192.0.2.1' })
    expect(await proxied.ask(raft)).toMatchObject({ code: 'forbidden' })
    const [file, witness] = [join(page, 'lab.mjs'), join(page, 'ran')]
    await writeFile(
      file,
      `import fs from 'node:fs'; fs.writeFileSync(${JSON.stringify(witness)}, '')`,
    )
    const scenario = { ...labNamed('raft').scenario, lab: file }
    expect(await owner.ask({ type: 'go-live', scenario })).toMatchObject({ code: 'unknown-lab' })
    expect([existsSync(witness), await listed()]).toEqual([false, []])
  })
})

test('a page of an allowed host name gets in, and a refused one can ask why', async () => {
  const { server, connect } = await serve({ secret, allowedHosts: ['Lab.example'], sessionsMax: 0 })
  const standing = async (origin: string) =>
    (await fetch(`${server.url}session?origin=${origin}`)).json()
  await (await connect({ origin: 'https://lab.example:8443' })).sees('ready')
  await expect(connect({ origin: 'https://lab.example.com' })).rejects.toThrow('403')
  expect([await standing('https://lab.example'), await standing('https://other.example')]).toEqual([
    'full',
    'forbidden',
  ])
})
