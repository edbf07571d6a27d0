/** Serves etcd's clients on live nodes. The lab also runs in the browser, so it cannot import this. */
export { etcdGateway as gateway } from '@lockstep/raft/etcd'
