import type { Form } from '@lockstep/sim'
import { drawKeyOperation, keyLoadMix } from '@lockstep/sim/internal'
import { blankConfig, ensembleSettings } from '../form.ts'
import type { TreeLabConfig, TreeLabOp, TreeLabValue } from './work.ts'

/** The new experiment of ZooKeeper. Clients create the znodes, then set them and read from their own servers. */
export const form: Form<TreeLabConfig, TreeLabOp, TreeLabValue> = {
  name: 'ZooKeeper',
  note: "In ZooKeeper a get reads from the client's own server, so it may be stale.",
  blank: { config: blankConfig },
  settings: [...ensembleSettings, { name: 'sessionTimeoutMs', label: 'Session timeout' }],
  load: {
    mix: keyLoadMix,
    operation: (turn) => {
      const { index, mix } = turn
      if (index < (mix['keys'] ?? 1))
        return { type: 'create', path: `/k${index + 1}`, data: `w${index + 1}`, ephemeral: false }
      const op = drawKeyOperation(turn)
      const path = `/${op.key}`
      return op.type === 'put' ? { type: 'set', path, data: op.value } : { type: 'get', path }
    },
  },
  leaderMark: 'became leader',
  peers: ['raft', 'zab'],
}
