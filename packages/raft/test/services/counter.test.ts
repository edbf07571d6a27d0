import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { connectClient } from '@lockstep/host'
import { describe, expect, it, onTestFinished } from 'vitest'
import { type CounterModule, workFolder, writeCounter } from '../readme/example.ts'

const ids = ['n1', 'n2', 'n3']
const script = fileURLToPath(new URL('counter-node.ts', import.meta.url))

async function started(id: string, module: string, folder: string) {
  const args = [module, id, join(folder, id)]
  const child = fork(script, args, { execArgv: ['--conditions=@lockstep/source'] })
  onTestFinished(() => void child.kill('SIGKILL'))
  const [url]: unknown[] = await Promise.race([once(child, 'message'), once(child, 'exit')])
  if (typeof url !== 'string') throw new Error(`${id} ended with ${String(url)}`)
  return { id, child, url }
}

describe('the counter in the README', () => {
  it('keeps the right value after kill -9 of its leader, in three processes', async () => {
    const folder = workFolder()
    onTestFinished(folder.remove)
    const module = writeCounter(folder.path)
    const { connect } = (await import(module)) as CounterModule
    const nodes = await Promise.all(ids.map((id) => started(id, module, folder.path)))
    const urls = Object.fromEntries(nodes.map(({ id, url }) => [id, url]))
    for (const { child } of nodes) child.send(urls)

    const port = connectClient({ id: 'app', cluster: 'counter', nodes: urls })
    onTestFinished(() => port.close())
    const client = connect(port)
    for (let count = 1; count <= 10; count++) await added(client, count)
    const leader = await leaderOf(port)
    const process = nodes.find(({ id }) => id === leader)?.child as ChildProcess
    process.kill('SIGKILL')
    for (let count = 11; count <= 20; count++) await added(client, count)
    expect(await client.query(undefined)).toBe(20)
  }, 60_000)
})

/** Adds one, after which the counter must have this value: a retry that counted twice would show. */
async function added(client: ReturnType<CounterModule['connect']>, count: number): Promise<void> {
  expect(await client.propose(1)).toBe(count)
}

/** The node that answers as the leader. */
async function leaderOf(port: ReturnType<typeof connectClient>): Promise<string> {
  for (;;) {
    for (const id of ids) {
      const reply = await port.call(id, { type: 'Members' }, 1000)
      if (reply !== undefined && 'result' in reply) {
        const result = reply.result as { readonly type: string }
        if (result.type === 'members') return id
      }
    }
  }
}
