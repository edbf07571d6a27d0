import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { freePorts, temporaryDirectory } from '@lockstep/servers'
import { exchange } from '@lockstep/testing/zookeeper-client'
import { type Client, createClient } from 'node-zookeeper-client'
import { vi } from 'vitest'
import { type Started, startLockstep } from '../command.ts'

export const patiently = { timeout: 90_000, interval: 50 }

/** Three processes of `lockstep zookeeper`, each with its zoo.cfg and myid. */
export async function startEnsemble(timeouts = ['tickTime=2000', 'syncLimit=10']) {
  const directory = await temporaryDirectory('lockstep-zoo-')
  const all = await freePorts(6)
  const ports = all.slice(0, 3)
  const running = new Map<number, Started>()
  const start = async (at: number): Promise<void> => {
    const dataDir = join(directory.path, String(at))
    const lines = [
      `dataDir=${dataDir}`,
      ...timeouts,
      'maxSessionTimeout=120000',
      '4lw.commands.whitelist=srvr, mntr',
      ...ports.map((port, i) => `server.${i + 1}=127.0.0.1:${all[3 + i]}:0;${port}`),
    ]
    await mkdir(dataDir, { recursive: true })
    await writeFile(join(dataDir, 'myid'), `${at + 1}\n`)
    await writeFile(join(dataDir, 'zoo.cfg'), lines.join('\n'))
    const started = startLockstep(['zookeeper', join(dataDir, 'zoo.cfg')])
    running.set(at, started)
    await started.line('clients connect to')
  }
  const signal = (at: number, name: NodeJS.Signals): void => void running.get(at)?.child.kill(name)
  const kill = async (at: number, name: NodeJS.Signals = 'SIGKILL'): Promise<void> => {
    signal(at, name)
    await running.get(at)?.finished
  }
  const say = async (at: number, word: string) => String(await exchange(ports[at]!, word))
  /** Waits until all three serve. */
  const leader = () =>
    vi.waitFor(async () => {
      const said = await Promise.all(ports.map((_, at) => say(at, 'srvr')))
      const at = said.findIndex((text) => text.includes('Mode: leader'))
      if (at < 0 || !said.every((text) => text.includes('Mode: '))) throw new Error(said.join())
      return at
    }, patiently)
  const stop = async (): Promise<void> => {
    await Promise.all(ports.map((_, at) => kill(at)))
    await directory.remove()
  }
  try {
    await Promise.all(ports.map((_, at) => start(at)))
    await leader()
  } catch (error) {
    await stop()
    throw error
  }
  const addresses = ports.map((port) => `127.0.0.1:${port}`)
  return { addresses, ports, start, signal, kill, say, leader, stop, [Symbol.asyncDispose]: stop }
}

export type Ensemble = Awaited<ReturnType<typeof startEnsemble>>

/** A client of `node-zookeeper-client`. */
export async function connected(addresses: readonly string[], spinDelay = 50): Promise<Client> {
  const client = createClient(addresses.join(), { sessionTimeout: 120_000, spinDelay })
  await new Promise<void>((resolve) => client.once('connected', resolve).connect())
  return client
}

/** The result of a call of that client. */
export function called<Value>(
  call: (done: (error: unknown, value: Value) => void) => void,
): Promise<Value> {
  return new Promise((resolve, reject) => {
    call((error, value) => (error ? reject(new Error(`${error as Error}`)) : resolve(value)))
  })
}
