/** Raft with a planted bug: its stage throws when a node is paused. */
import { raftLab } from '@lockstep/raft/lab'
import type { Lab } from '@lockstep/sim'

const { views } = raftLab
const lab: Lab = {
  ...raftLab,
  name: 'failing',
  scenario: { ...raftLab.scenario, lab: 'failing' },
  experiments: [],
  views: {
    ...views,
    sentence: (event) => {
      if (event.kind === 'pause') throw new Error('a mistake of the stage')
      return views.sentence(event)
    },
  },
}

export default lab
