import { systemClock } from '@lockstep/process'
import { libraryCases } from '@lockstep/process/testing'
import { Counter } from '@lockstep/testing/counter'
import { SoloPort } from '@lockstep/testing/solo-port'
import { describe, expect, test } from 'vitest'
import {
  broadcast,
  Group,
  lead,
  orThrow,
  Queue,
  TreeClient,
  treeServer,
  ZabClient,
} from '../../src/index.ts'

const nodes = ['n1']
const config = { voters: nodes, finalizeWaitMs: 1, keepTxns: 0, forgetTxns: 100, snapshotTxns: 500 }
const tree = treeServer({ ...config, tree: { eventsKept: 100 } })

/** `use` returns the rest of the instance. */
function libraryOf(build, use, more) {
  return {
    ...more,
    async open({ clock, options, observe }) {
      const port = new SoloPort(build, clock)
      const end = () => port[Symbol.asyncDispose]()
      try {
        const { retry, ...instance } = await use(port, { nodes, ...options }, observe)
        const outage = async () => {
          port.isDown = true
          retry().catch(() => {})
          return () => port.requests
        }
        return { outage, end, ...instance }
      } catch (error) {
        await end()
        throw error
      }
    },
  }
}

describe('ZabClient', () => {
  const use = (port, options) => {
    const client = new ZabClient(port, options)
    const { signal } = new AbortController()
    return {
      closable: port,
      operate: () => client.propose(1, { signal }),
      retry: () => client.query(null),
    }
  }
  const build = broadcast(() => new Counter(), config)
  const library = libraryOf(build, use, { numbers: ['timeoutMs', 'attemptTimeoutMs'] })
  test.each(libraryCases(library))('$name', ({ run }) => run())
})

describe('TreeClient', () => {
  const failure = new Error('a listener failed')
  const listener = () => {
    throw failure
  }
  const use = async (port, options, onError) => {
    const client = new TreeClient(port, { onError, ...options })
    const { signal } = new AbortController()
    return {
      closable: client,
      operate: async (count) =>
        orThrow(
          await (count % 2 === 0 ? client.get('/', listener, { signal }) : client.set('/', 'x')),
        ),
      signals: () =>
        lead(client, '/a', async (own) => [own.signal, client.ended, client.disconnected]),
      retry: () => new Queue(client, '/jobs').take(),
    }
  }
  const numbers = ['timeoutMs', 'attemptTimeoutMs', 'sessionTimeoutMs']
  const library = libraryOf(tree, use, { numbers, isObserved: true, hasSignals: true })
  test.each(libraryCases(library))('$name', ({ run }) => run())
})

test('clients need a server, and recipes a client and a path', async () => {
  await using port = new SoloPort(tree, systemClock)
  const client = new TreeClient(port, { nodes })
  const makers = [
    () => new ZabClient(port, { nodes: [] }),
    () => new Queue(client),
    () => new Group(Promise.resolve(client), '/a'),
  ]
  for (const make of makers) expect(make).toThrow(expect.objectContaining({ kind: 'invalid' }))
  expect(
    await client
      .get('/a')
      .then(orThrow)
      .catch((error) => error.kind),
  ).toBe('not-found')
  await client.close()
})
