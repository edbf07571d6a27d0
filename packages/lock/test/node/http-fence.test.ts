import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import {
  fencingHeaders,
  HttpFence,
  type HttpFenceOptions,
} from '../../src/node/fence/http-fence.ts'

describe('a fence in an HTTP server', () => {
  let directory: string
  let fence: HttpFence
  let server: Server
  /** What the resource has seen, in order. */
  let log: string[]
  /** Requests with this text end only when the test says so. */
  let slow: { readonly text: string; readonly ended: Promise<void> } | undefined

  async function start(options: Partial<HttpFenceOptions> = {}): Promise<void> {
    fence = await HttpFence.open({ directory, ...options })
    const listener = fence.guard(
      ({ url = '' }) => url,
      async (request, response) => {
        const text = String(request.headers['x-text'])
        log.push(`${text} begins`)
        if (slow?.text === text) await slow.ended
        if (text === 'broken') throw new Error('the disk is full')
        log.push(`${text} ends`)
        response.end(text)
      },
    )
    server = createServer(listener)
    await new Promise<void>((resolve) => {
      server.listen(0, '127.0.0.1', resolve)
    })
  }

  async function stop(): Promise<void> {
    await new Promise((resolve) => server.close(resolve))
    await fence.close()
  }

  async function ask(
    token: number | string | undefined,
    text = `with ${token}`,
    path = '/orders',
  ): Promise<{ readonly status: number; readonly body: string }> {
    const { port } = server.address() as AddressInfo
    const fencing = token === undefined ? {} : { 'Fencing-Token': String(token) }
    const headers = { ...fencing, 'x-text': text, connection: 'close' }
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, { method: 'PUT', headers })
    return { status: answer.status, body: await answer.text() }
  }

  beforeEach(async () => {
    log = []
    slow = undefined
    directory = await mkdtemp(join(tmpdir(), 'lockbarrier-'))
    await start()
  })
  afterEach(async () => {
    await stop()
    await rm(directory, { recursive: true, force: true })
  })

  test('refuses the token of an old holder, also after a restart', async () => {
    expect(fencingHeaders({ token: 7 })).toEqual({ 'fencing-token': '7' })
    expect(await ask(7)).toEqual({ status: 200, body: 'with 7' })
    expect(await ask(7)).toMatchObject({ status: 200 })
    expect(await ask(6)).toMatchObject({ status: 412, body: /later holder/ })
    expect(await ask(6, 'other', '/stock')).toMatchObject({ status: 200 })
    await stop()
    await start()
    expect(await ask(6)).toMatchObject({ status: 412 })
    expect(await ask(8)).toMatchObject({ status: 200 })
    expect(await ask(7)).toMatchObject({ status: 412 })
  })

  test.each([undefined, '', '1.5', '-1', '1e3', '99999999999999999'])(
    'refuses the token %j',
    async (token) => {
      expect(await ask(token)).toMatchObject({ status: 428, body: /Fencing-Token/ })
      expect(log).toEqual([])
    },
  )

  test('a later holder waits for the requests of an earlier one', async () => {
    let end = (): void => undefined
    const ended = new Promise<void>((resolve) => {
      end = resolve
    })
    slow = { text: 'early', ended }
    const early = ask(1, 'early')
    await expect.poll(() => log).toEqual(['early begins'])
    const late = ask(2, 'late')
    // The token of the later holder has arrived as soon as the earlier one is refused.
    await expect.poll(async () => (await ask(1, 'again')).status).toBe(412)
    expect(log.filter((line) => line.startsWith('late'))).toEqual([])
    end()
    expect([(await early).status, (await late).status]).toEqual([200, 200])
    expect(log.slice(-3)).toEqual(['early ends', 'late begins', 'late ends'])
  })

  test('a request that never ends holds up later holders for a limited time', async () => {
    await stop()
    await start({ waitMs: 20 })
    // The first request with a token also waits for the disk.
    await expect.poll(() => ask(1)).toMatchObject({ status: 200 })
    let end = (): void => undefined
    slow = {
      text: 'stuck',
      ended: new Promise<void>((resolve) => {
        end = resolve
      }),
    }
    const stuck = ask(1, 'stuck')
    await expect.poll(() => log).toContain('stuck begins')
    expect(await ask(2)).toMatchObject({ status: 503, body: /still in flight/ })
    end()
    await stuck
    await expect.poll(() => ask(2)).toMatchObject({ status: 200 })
    await expect.poll(() => ask(3)).toMatchObject({ status: 200 })
  })

  test('a handler that fails ends its request, and the next holder comes in', async () => {
    await expect(ask(1, 'broken')).rejects.toThrow('fetch failed')
    expect(await ask(2)).toMatchObject({ status: 200 })
  })

  test('remembers no more resources than it may', async () => {
    await stop()
    await start({ resourcesMax: 2 })
    expect(await ask(1, 'a', '/a')).toMatchObject({ status: 200 })
    expect(await ask(1, 'b', '/b')).toMatchObject({ status: 200 })
    expect(await ask(1, 'c', '/c')).toMatchObject({ status: 503, body: /further resource/ })
    expect(await ask(2, 'a', '/a')).toMatchObject({ status: 200 })
  })

  test('counts resources that have seen only the token 0 too', async () => {
    await stop()
    await start({ resourcesMax: 1 })
    expect(await ask(0, 'a', '/a')).toMatchObject({ status: 200 })
    expect(await ask(0, 'b', '/b')).toMatchObject({ status: 503 })
  })
})
