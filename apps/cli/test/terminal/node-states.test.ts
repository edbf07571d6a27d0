import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'
import { NodeStates } from '../../src/terminal/node-states.ts'
import type { RunningCluster } from '../../src/terminal/running-cluster.ts'

test('the timeout of a query closes its connection to a paused node', async () => {
  const paused = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => void paused.close())
  await once(paused, 'listening')
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const urls = { n1: `ws://127.0.0.1:${(paused.address() as AddressInfo).port}` }
  const cluster = { name: 'kv', urls, pids: new Map() } as Partial<RunningCluster> as RunningCluster
  const reports = new NodeStates<{ keys: number }>(cluster, 1_000, 'keys').of(urls)
  const [socket] = (await once(paused, 'connection')) as [Socket]
  await once(socket, 'data')
  const closed = new Promise((resolve) => socket.on('error', resolve).on('close', resolve))
  vi.advanceTimersByTime(1_000)
  expect(await reports).toMatchObject([{ id: 'n1', state: undefined }])
  await closed
})
