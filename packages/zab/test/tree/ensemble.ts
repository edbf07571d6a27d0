import type { Message, Port } from '@lockstep/process'
import {
  brokenContext,
  defineLab,
  run,
  fixedOperations,
  nodeIds,
  type Scenario,
} from '@lockstep/sim'
import {
  TreeClient,
  type TreeClientOptions,
  type TreeConfig,
  treeServer,
  type ZabConfig,
} from '../../src/index.ts'

/** The names of the servers. */
export const ids = nodeIds(3)

/** What one client of a test does. */
export type Script = (client: TreeClient, port: Port) => Promise<void>

interface Setting extends Partial<Pick<Scenario, 'faults' | 'net' | 'seed' | 'disk'>> {
  readonly tree?: Partial<TreeConfig>
  readonly zab?: Partial<ZabConfig>
  /** Settings in which single servers differ. */
  readonly zabOf?: Readonly<Record<string, Partial<ZabConfig>>>
  /** Sees every message that a server sends. */
  readonly onSend?: (message: Message) => void
  readonly client?: Partial<TreeClientOptions>
  /** How long the run goes on at most. */
  readonly lastsMs?: number
}

/** Runs clients on simulated servers, and closes them. Fails if a server throws or a client does not end. */
export async function play(scripts: readonly Script[], setting: Setting = {}): Promise<void> {
  const { tree = {}, zab, zabOf, onSend, client: options, lastsMs = 30_000, ...world } = setting
  const errors: unknown[] = []
  const build: ReturnType<typeof treeServer> = (context) => {
    const server = treeServer({ voters: ids, tickMs: 50, ...zab, ...zabOf?.[context.id], tree })
    const send: typeof context.send = (to, message) => {
      onSend?.(message)
      context.send(to, message)
    }
    return server(onSend === undefined ? context : brokenContext(context, { send }))
  }
  let running = scripts.length
  const lab = defineLab({
    name: 'tree',
    title: 'a tree',
    ...fixedOperations({ go: { type: 'go' } }),
    servers: () => ids.map((id) => ({ id, build })),
    client: async ({ port }) => {
      const own = scripts[Number(port.id.slice(1)) - 1]
      if (own === undefined) return
      const client = new TreeClient(port, { nodes: ids, attemptTimeoutMs: 300, ...options })
      try {
        await own(client, port)
      } catch (error) {
        errors.push(error)
      }
      await client.close()
      running--
    },
    judges: [],
  })
  const script = scripts.map((_, i) => [i, 0, { type: 'go' }] as const)
  const { verdict } = await run(lab, {
    ...lab.scenario,
    faults: [],
    ...world,
    work: { script, timeoutMs: lastsMs },
    healMs: lastsMs,
  })
  if (errors.length > 0) throw errors[0]
  if (verdict.is === 'violated') throw new Error(verdict.text)
  if (running > 0) throw new Error(`${running} clients did not end`)
}
