import { fork } from 'node:child_process'
import { once } from 'node:events'
import { connect as connectHttp2 } from 'node:http2'
import { connect } from 'node:net'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { expect, onTestFinished, test } from 'vitest'
import { floods } from '../../../http2/floods.ts'
import { opening } from '../../../http2/wire.ts'

const growthKibMax = 150 * 1024

/** Sends a flood until the server closes the connection. It is endless, so a missing limit is a timeout. */
async function pour(port: number, flood: (at: number) => Buffer, reads: boolean): Promise<void> {
  function* chunks(): Generator<Buffer> {
    yield opening
    for (let at = 0; ;) yield Buffer.concat(Array.from({ length: 200 }, () => flood(at++)))
  }
  const socket = connect(port, '127.0.0.1')
  onTestFinished(() => void socket.destroy())
  if (reads) socket.resume()
  await pipeline(Readable.from(chunks()), socket).catch(() => undefined)
}

test('all floods at once lose their connections under a cap on memory, and another client is served', async () => {
  const execArgv = [
    '--conditions=@lockstep/source',
    '--max-old-space-size=64',
    '--max-semi-space-size=8',
  ]
  const child = fork(join(import.meta.dirname, '../../http2/echo-child.ts'), { execArgv })
  onTestFinished(() => void child.kill('SIGKILL'))
  const [port] = (await once(child, 'message')) as [number]
  const peakKib = async (): Promise<number> => (
    child.send('peak'), (await once(child, 'message'))[0]
  )
  const before = await peakKib()
  const client = connectHttp2(`http://127.0.0.1:${port}`)
  onTestFinished(() => client.destroy())
  const statusOfCall = async () => (await once(client.request().resume(), 'response'))[0][':status']

  expect(await statusOfCall()).toBe(200)
  const poured = Promise.all([
    ...Object.values(floods).map((flood) => pour(port, flood, true)),
    ...[floods['pings']!, floods['settings']!].map((flood) => pour(port, flood, false)),
  ])
  expect(await statusOfCall()).toBe(200)
  await poured
  expect(await statusOfCall()).toBe(200)
  expect((await peakKib()) - before).toBeLessThan(growthKibMax)
}, 120_000)
