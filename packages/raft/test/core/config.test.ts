import { describe, expect, it } from 'vitest'
import { replicated, replicatedStore } from '../../src/index.ts'

const nodes = ['n1', 'n2', 'n3']

describe('a configuration', () => {
  it('needs nothing but the members', () => {
    expect(() => replicatedStore({ nodes })).not.toThrow()
    expect(() => replicatedStore({ nodes: [] })).not.toThrow()
  })

  it('may have one of two settings whose names are alike', () => {
    expect(() => replicatedStore({ nodes, batchBytesMax: 1 })).not.toThrow()
    expect(() => replicated(() => ({}), { nodes, watchBytesMax: 1 })).not.toThrow()
  })

  it.each([
    [{ nodes: ['n1', 'n1'] }, /every voter of a fresh cluster once/],
    [{ nodes, heartbeatMs: 150 }, /heartbeatMs \(150\) must lie between 0 and/],
    [{ nodes, electionTimeoutMaxMs: 150 }, /must be below electionTimeoutMaxMs \(150\)/],
    [{ nodes, batchEntriesMax: 0 }, /batchEntriesMax must be a number of at least 1/],
    [{ nodes, keepEntries: -1 }, /keepEntries must be a number of at least 0/],
    [{ nodes, sessionsMax: Number.NaN }, /sessionsMax must be a number of at least 1/],
    [{ nodes, heartbeat: 10 }, /did you mean heartbeatMs/],
  ])('that cannot work is refused: %j', (options, sentence) => {
    expect(() => replicatedStore(options)).toThrow(sentence)
  })
})
