import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { afterAll, beforeAll, describe } from 'vitest'
import { etcdLockStore } from '../../src/node/etcd-locks.ts'
import { locksHold, sharedLocksHold, ttlMs } from '../lock-suite.ts'
import { locksOutliveHolders, locksSurviveCrashes } from './crash-suite.ts'
import { RealBench } from './real-bench.ts'

describe.skipIf(!hasServer('etcd'))('locks in etcd', () => {
  let server: RunningServer
  const bench = new RealBench((isSilent) =>
    etcdLockStore({ etcd: server.url, sessionMs: isSilent ? ttlMs : 15_000 }),
  )
  beforeAll(async () => {
    // etcd makes leases longer than its elections.
    const settings = { 'heartbeat-interval': '50', 'election-timeout': '500' }
    server = await startServer('etcd', { settings })
  })
  afterAll(async () => {
    await bench.close()
    await server.stop()
  })

  describe.concurrent('while the server runs', () => {
    locksOutliveHolders(
      'etcd',
      () => [server],
      () => bench,
    )
    locksHold(() => bench)
    sharedLocksHold(() => bench)
  })
  locksSurviveCrashes(
    () => server,
    () => bench,
  )
})
