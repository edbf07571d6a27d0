/** etcd's protocol on the replicated store: gRPC and the JSON gateway. */
export { etcdGateway } from './gateway.ts'
export { etcdDefaults, type RunningEtcd, startEtcd, type StartEtcdOptions } from './start-etcd.ts'
export { etcdBytesOfText, textOfEtcdBytes } from './wire/text.ts'
