import type { Form } from '@lockstep/sim'
import type { IdLabConfig } from './config.ts'
import { countMax, drawOperation, type IdOp, type IdValue, knobs } from './work.ts'

/** The new experiment of ids: requests for one id each, of all three kinds, so that they can be compared. */
export const form: Form<IdLabConfig, IdOp, IdValue> = {
  name: 'IDs',
  note: 'Each client asks one generator, and does not fail over.',
  settings: [
    { name: 'nodes', label: 'Generators', isServers: true, values: [1, 2, 4] },
    { name: 'workerIds', label: 'Worker ids', isServers: true },
    { name: 'clockBack', label: 'If the clock goes back' },
    { name: 'sequenceBits', label: 'Sequence bits' },
    { name: 'step', label: 'Segment size', values: [1, 10, 100, 1_000] },
    { name: 'leaseTtlMs', label: 'Lease TTL', applies: ({ workerIds }) => workerIds === 'leased' },
    { name: 'load.segmentShare', label: 'Segment requests' },
    { name: 'load.counterShare', label: 'Redis counter requests' },
    {
      name: 'load.countMax',
      label: 'Most ids in a request',
      limits: [1, countMax],
      isInteger: true,
    },
  ],
  load: {
    mix: { ...knobs, insertShare: 0, countMax: 1 },
    operation: ({ node, mix, draw }) => drawOperation(mix, node, draw),
  },
  nameOf: (op) => (op.type === 'next' ? op.kind : op.type),
}
