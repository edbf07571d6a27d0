import { labNamed } from '../../../src/areas.ts'
import { describeLessons } from './lesson-cases.ts'

describeLessons(labNamed('raft'), {
  terms: ['RequestVote', 'AppendEntries', 'InstallSnapshot', 'PreVote', 'TimeoutNow', 'ReadIndex'],
  general: { 'raft-read-log/trust': ['3.0'], 'raft-read-index/etcd': ['3.1', '3.2'] },
})
