import { GrpcClient } from '@lockstep/testing/etcd-client'
import { onTestFinished } from 'vitest'
import { type StartEtcdOptions, startEtcd } from '../../src/node/etcd/index.ts'

/** A member with a client. Both end with the test. */
export async function started(options: StartEtcdOptions = {}) {
  const warnings: string[] = []
  const etcd = await startEtcd({ onWarning: (text) => warnings.push(text), ...options })
  const connect = (): GrpcClient => {
    const client = new GrpcClient(etcd.endpoint, options.clientTls as object)
    onTestFinished(() => client.close())
    return client
  }
  onTestFinished(() => etcd.stop())
  return { etcd, client: connect(), connect, warnings }
}
