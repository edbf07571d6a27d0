/** Runs the manual's nginx block, and confirms what the manual says of a proxy that lacks a part of it. */
import { on, once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { get } from 'node:https'
import { dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import {
  freePorts,
  hasNginx,
  hasOpenssl,
  nginxCommand,
  selfSigned,
  ServerProcess,
  temporaryDirectory,
} from '@lockstep/servers'
import { Visitor } from '@lockstep/testing/visitor'
import { describe, expect, onTestFinished, test } from 'vitest'
import { WebSocket } from 'ws'
import { type ServerOptions, startServer } from '../../src/server/server.ts'
import { decodeFrame, encodeFrame } from '../../src/session/frame.ts'
import type { FromSession } from '../../src/session/protocol.ts'

const manual = readFileSync(join(import.meta.dirname, '../../../../docs/guides/proxy.md'), 'utf8')
const [, block = ''] = /```nginx\n(.*?)```/s.exec(manual) ?? []
const bare = block.replaceAll(/proxy_set_header (Host|X-Forwarded-For) .*/g, '')

const host = 'lab.example.edu'
const origin = `https://${host}`
const secret = '0123456789abcdef'.repeat(2)
/** What `--allow-host` sets. */
const allowed = { allowedHosts: [host], secret }
const goLive = { type: 'go-live', lab: 'raft', nodes: 1 } as const

/** A server behind nginx, both on loopback. The host's name stands only in the requests' headers. */
async function behind(site: string, options: Partial<ServerOptions> = {}) {
  const [page, tls, [port]] = await Promise.all([
    temporaryDirectory('lockstep-page-'),
    selfSigned(),
    freePorts(1),
  ])
  onTestFinished(() => page.remove().then(tls.remove))
  writeFileSync(join(page.path, 'index.html'), '<html lang="en">the page</html>')
  writeFileSync(join(page.path, 'start.js'), 'the script')
  const server = await startServer({
    host: '127.0.0.1',
    port: 0,
    page: page.path,
    live: true,
    ...options,
  })
  onTestFinished(() => server.close())
  const local = site
    .replace(/listen \d+/, `listen 127.0.0.1:${port}`)
    .replace(/(?<=proxy_pass http:\/\/)[^/;]+/, `127.0.0.1:${server.port}`)
    .replace(/(?<=ssl_certificate )[^;]+/, tls.certFile)
    .replace(/(?<=ssl_certificate_key )[^;]+/, tls.keyFile)
  const nginx = ServerProcess.launch(nginxCommand(local, join(dirname(tls.keyFile), 'nginx')))
  onTestFinished(() => nginx.kill())
  const trust = { ca: tls.cert, servername: '' }

  async function read(path: string, headers = {}) {
    const request = get(`https://127.0.0.1:${port}${path}`, {
      ...trust,
      headers: { host, ...headers },
    })
    const [response] = (await once(request, 'response')) as [IncomingMessage]
    return {
      status: response.statusCode,
      to: response.headers.location,
      body: await text(response),
    }
  }

  /** Resolves with the right that a request gains, or with the code of its refusal. */
  async function rightOf(request: object, headers = {}): Promise<string | undefined> {
    const url = `wss://127.0.0.1:${port}/lab/session?simulations=no`
    const socket = new WebSocket(url, { ...trust, headers: { host, ...headers } })
    await once(socket, 'open')
    onTestFinished(() => socket.terminate())
    socket.send(encodeFrame({ ...request, request: 1 }))
    for await (const [bytes] of on(socket, 'message', { close: ['close'] })) {
      const message = decodeFrame(bytes as Buffer) as FromSession
      if (message.type === 'attached') return message.right
      if (message.type === 'refused') return message.code
    }
    return undefined
  }

  await expect.poll(() => read('/lab/'), { timeout: 30_000 }).toHaveProperty('status')
  return { server, read, rightOf }
}

describe.skipIf(!hasNginx() || !hasOpenssl())('behind nginx', () => {
  test("the manual's block serves the page, also at a pasted address", async () => {
    const { read } = await behind(block, allowed)
    expect((await read('/lab/')).body).toContain('the page')
    expect((await read('/lab/start.js')).body).toBe('the script')
    expect((await read('/lab?live=1')).to).toBe('/lab/?live=1')
    expect((await read(`/lab/%23secret=${secret}`)).to).toBe(`./#secret=${secret}`)
    expect((await read('/lab/。')).to).toBe('./')
    expect((await read('/lab/missing.js')).status).toBe(404)
  })

  test.for([
    ["the manual's block", block],
    ['a bare proxy', bare],
  ] as const)('with --allow-host and %s, only the secret makes a host', async ([, site]) => {
    const { read, rightOf } = await behind(site, allowed)
    expect(await rightOf(goLive)).toBe('forbidden')
    expect(await rightOf({ ...goLive, secret: secret.slice(0, -1) })).toBe('forbidden')
    await expect(rightOf(goLive, { origin: 'https://other.example' })).rejects.toThrow('403')
    expect(await rightOf({ ...goLive, secret }, { origin })).toBe('own')
    expect((await read('/lab/live')).body).toBe('[]')
    expect((await read('/lab/live', { 'lockstep-secret': secret })).body).toContain('raft')
  })

  test("without --allow-host, the manual's block makes nobody the host", async () => {
    const { server, read, rightOf } = await behind(block)
    await (await Visitor.connect(server.url)).ask(goLive)
    await expect(rightOf(goLive, { origin })).rejects.toThrow('403')
    expect(await rightOf(goLive)).toBe('forbidden')
    expect((await read('/lab/live')).status).toBe(403)
    expect((await read('/lab/live', { host: 'localhost' })).body).toBe('[]')
  })

  test('without --allow-host, a bare proxy refuses pages, but any program is the host', async () => {
    const { read, rightOf } = await behind(bare)
    await expect(rightOf(goLive, { origin })).rejects.toThrow('403')
    expect(await rightOf(goLive)).toBe('own')
    const [{ id }] = JSON.parse((await read('/lab/live')).body) as [{ id: string }]
    expect(await rightOf({ type: 'attach', run: id })).toBe('own')
  })

  test('a location without its slash serves the page where it finds none of its files', async () => {
    const { read } = await behind(block.replace('location /lab/', 'location /lab'), allowed)
    expect((await read('/lab')).body).toContain('the page')
    expect((await read('/start.js')).status).toBe(404)
  })
})
