import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { WebSocket } from 'ws'
import { startServer } from '../../src/server/server.ts'
import { decodeFrame, encodeFrame } from '../../src/session/frame.ts'
import type { FromSession } from '../../src/session/protocol.ts'

/** The child processes of this one, zombies included. */
function children(): readonly string[] {
  return readdirSync('/proc').filter((pid) => {
    try {
      return readFileSync(`/proc/${pid}/status`, 'utf8').includes(`PPid:\t${process.pid}\n`)
    } catch {
      // This is not a process, or it has just ended.
      return false
    }
  })
}

test('a live run that fails says why, and leaves no process behind, not even a paused one', () =>
  inDirectory(async (page) => {
    await writeFile(join(page, 'index.html'), '<html data-session="worker">Lockstep')
    const labFile = join(import.meta.dirname, 'failing-lab.ts')
    const server = await startServer({ host: '127.0.0.1', port: 0, page, live: true, labFile })
    try {
      const socket = new WebSocket(new URL('/session', server.url.replace('http', 'ws')))
      const heard: FromSession[] = []
      socket.on('message', (bytes: Buffer) => heard.push(decodeFrame(bytes) as FromSession))
      await once(socket, 'open')
      socket.send(encodeFrame({ type: 'go-live', request: 1, lab: 'failing', nodes: 2 }))
      await expect.poll(() => heard.map(({ type }) => type), { timeout: 90_000 }).toContain('rows')
      expect(children()).toHaveLength(2)
      socket.send(
        encodeFrame({ type: 'fault', request: 2, at: 0, fault: { do: 'pause', node: 'n1' } }),
      )
      await expect
        .poll(() => heard.filter(({ type }) => type === 'detached'), { timeout: 90_000 })
        .toMatchObject([
          { code: 'session-failed', text: expect.stringContaining('a mistake of the stage') },
        ])
      await expect.poll(children, { timeout: 90_000 }).toEqual([])
    } finally {
      await server.close()
    }
  }))
