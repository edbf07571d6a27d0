import { libraryCases } from '@lockstep/process/testing'
import { Counter } from '@lockstep/testing/counter'
import { SoloPort } from '@lockstep/testing/solo-port'
import { describe, expect, test } from 'vitest'
import { RaftClient, RaftError, replicated, replicatedStore, StoreClient } from '../../src/index.ts'

const nodes = ['n1']
const config = {
  nodes,
  heartbeatMs: 5,
  electionTimeoutMinMs: 10,
  electionTimeoutMaxMs: 20,
  lingerMs: 0,
  snapshotEntries: 500,
  keepEntries: 0,
  historyRevisions: 100,
}
const numbers = ['timeoutMs', 'attemptTimeoutMs', 'backoffMs', 'pipelineMax', 'entryBytesMax']

/** A client has nothing to close but its port. `use` returns the rest of the instance. */
function libraryOf(build, use, names = numbers) {
  return {
    numbers: names,
    async open({ clock, options }) {
      const port = new SoloPort(build, clock)
      const end = () => port[Symbol.asyncDispose]()
      try {
        const { retry, ...instance } = await use(port, { nodes, ...options }, clock)
        const outage = async () => {
          port.isDown = true
          retry?.().catch(() => {})
          return () => port.requests
        }
        return { closable: port, outage, end, ...instance }
      } catch (error) {
        await end()
        throw error
      }
    },
  }
}

describe('StoreClient', () => {
  const library = libraryOf(
    replicatedStore(config),
    (port, options) => {
      const store = new StoreClient(port, options)
      const { signal } = new AbortController()
      return {
        operate: () => store.increment('x', 1, { signal, timeoutMs: 60_000 }),
        retry: () => Promise.all([store.put('x', '1'), store.watch({ key: 'x' }).next()]),
      }
    },
    [...numbers, 'watchWaitMs'],
  )
  test.each(libraryCases(library))('$name', ({ run }) => run())
})

describe('RaftClient', () => {
  const library = libraryOf(
    replicated(() => new Counter(), config),
    (port, options) => {
      const client = new RaftClient(port, options)
      return { operate: () => client.propose(1), retry: () => client.query(undefined) }
    },
  )
  test.each(libraryCases(library, 20_000))('$name', ({ run }) => run())
})

describe('KeptLease', () => {
  const use = async (port, options, clock) => {
    const store = new StoreClient(port, options)
    const lease = await store.lease(600_000, { clock })
    return {
      closable: lease,
      operate: async () => (await store.lease(600_000, { clock })).revoke(),
      signals: async () => [lease.signal],
    }
  }
  const cases = libraryCases(
    { ...libraryOf(replicatedStore(config), use, []), hasSignals: true },
    2000,
  )
  test.each(cases)('$name', ({ run }) => run())
})

test('a client needs a node', () => {
  expect(() => new StoreClient({}, { nodes: [] })).toThrow(RangeError)
})

test.each([
  ['unknown', 'timeout', 'timeout', true],
  ['failed', 'not-leader', 'unavailable', false],
  ['failed', 'lease-lost', 'lost', false],
  ['failed', 'empty-key', 'invalid', false],
])('a call that ends as %s with %s has the kind %s', (type, code, kind, maybeApplied) => {
  expect(new RaftError({ type, code, text: '' })).toMatchObject({ code, kind, maybeApplied })
})
