/** Serves ZooKeeper's clients on live nodes. The lab also runs in the browser, so it cannot import this. */
export { zooKeeperGateway as gateway } from '@lockstep/zab/zookeeper'
