import { labNamed } from '../../../src/areas.ts'

const lock = labNamed('lock')
const steady = {
  v: 1,
  seed: 1,
  net: { delayMinMs: 5, delaySpreadMs: 0, tailShare: 0, fifo: true },
  disk: { syncMinMs: 2, syncSpreadMs: 0 },
  clocks: { skewMs: 0, drift: 0 },
}
const book = (node: string) => ({ type: 'book', show: 'opera', node })

/** Situations that no lesson has. */
export const editedLessons = [
  {
    id: 'paused-holder',
    expect: { is: 'violated', by: 'one holder' },
    scenario: {
      ...steady,
      lab: 'lock',
      nodes: 2,
      config: { workMs: 200, ttlMs: 1_000, waitMs: 5_000 },
      work: {
        script: [
          [0, 0, book('n1')],
          [1, 300, book('n2')],
        ],
        timeoutMs: 4_000,
      },
      faults: [
        { do: 'pause', node: 'n1', at: 100, for: 1_200 },
        { do: 'clock', node: 'redis', jump: 5_000, at: 200 },
      ],
      healMs: 1_400,
      quietMs: 200,
    },
  },
  {
    id: 'sale-after-its-client-gave-up',
    expect: { is: 'violated', by: 'exclusion' },
    scenario: {
      ...steady,
      lab: 'lock',
      nodes: 2,
      config: {
        ...lock.form.presets.find(({ name }) => name === 'redisson').config,
        workMs: 200,
        ttlMs: 1_000,
      },
      work: {
        script: [
          [0, 0, book('n1')],
          [1, 1_200, book('n2')],
        ],
        timeoutMs: 1_000,
      },
      faults: [{ do: 'pause', node: 'n1', at: 100, for: 1_600 }],
      healMs: 1_800,
      quietMs: 200,
    },
  },
  {
    id: 'disk-lost-before-the-bootstrap',
    expect: { is: 'holds' },
    scenario: {
      ...steady,
      lab: 'zab',
      nodes: 3,
      work: { script: [[0, 400, { type: 'put', key: 'x', value: '1' }]], timeoutMs: 1_000 },
      faults: [{ do: 'lose-disk', node: 'n1', at: 7, for: 100 }],
      healMs: 400,
      quietMs: 500,
    },
  },
]
