import { expect, test } from 'vitest'
import { startEtcd } from '../../src/node/etcd/index.ts'
import { startRaft } from '../../src/node/start-raft.ts'

// The peers are checked after the names of the settings, so no node starts.
test.for([startRaft, startEtcd])('settings without a default are known names', async (start) => {
  const config = { earlyElection: false, confirmsPerNode: true, quotaBytes: 1 << 20 }
  const options = { id: 'n9', peers: { n1: '127.0.0.1:0' }, directory: 'unused', config }
  await expect(start(options)).rejects.toThrow('n9 is not one of the peers')
})
