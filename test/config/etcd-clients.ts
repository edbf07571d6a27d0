import { configOf } from './base.ts'

/** etcd's real clients against the gateway: `npm run test:etcd`. A missing client is a failure. */
export default configOf({
  include: [
    'packages/raft/test/services/etcd/etcd3.test.ts',
    'apps/cli/test/services/etcd/etcdctl.test.ts',
    'apps/cli/test/services/long/etcd-clients/*.test.ts',
  ],
  env: { LOCKSTEP_REQUIRE: 'etcdctl,openssl,python-etcd,patroni,postgres,kubernetes' },
  maxWorkers: 1,
})
