/** HashKV, Lock, Election and Health beside a real etcd. */
import { hasServer, startServer } from '@lockstep/servers'
import { GrpcClient, post, type Response } from '@lockstep/testing/etcd-client'
import { expect, onTestFinished, test } from 'vitest'
import { started } from '../../etcd/member.ts'

const bytes = (text: string): Buffer => Buffer.from(text)

/** The answers to a fixed script on an empty server, without what differs between any two servers. */
async function transcript(url: string): Promise<unknown> {
  const client = new GrpcClient(url)
  onTestFinished(() => client.close())
  const answers: unknown[] = []
  const call = async (method: string, request: object = {}): Promise<Response> => {
    const answer = await client.call(method, request)
    answers.push([method, answer])
    return answer
  }
  const first = async (method: string, request: object): Promise<void> => {
    const stream = client.open(method).send(request)
    stream.raw.end()
    answers.push([method, await stream.until(() => true)])
    stream.raw.close()
  }
  const lock = (method: string, request: object) => call(`v3lockpb.Lock/${method}`, request)
  const elect = (method: string, request: object) =>
    call(`v3electionpb.Election/${method}`, request)
  const name = Buffer.of(0xe9, 0x94, 0x81, 0xff)

  for (const ID of [17, 18]) await call('Lease/LeaseGrant', { ID, TTL: 600 })
  await lock('Lock', { name, lease: 99 })
  const held = await lock('Lock', { name, lease: 17 })
  const waiter = lock('Lock', { name, lease: 18 })
  await expect.poll(async () => (await client.get('x')).header.revision).toBe('3')
  await Promise.all([
    waiter,
    client.call('v3lockpb.Lock/Unlock', { key: Buffer.from(held.key, 'base64') }),
  ])
  for (const key of [bytes('nothing'), bytes('')]) await lock('Unlock', { key })

  await elect('Leader', { name: bytes('e') })
  await elect('Campaign', { name: bytes('e'), lease: 99 })
  const { rev } = (await elect('Campaign', { name: bytes('e'), lease: 17, value: bytes('1') }))
    .leader
  const leader = { name: bytes('e'), key: bytes('e/11'), rev, lease: 17 }
  for (const one of [leader, { ...leader, rev: 1 }, { ...leader, lease: 99 }, {}, undefined]) {
    await elect('Proclaim', { leader: one, value: bytes('2') })
  }
  await elect('Leader', { name: bytes('e') })
  await first('v3electionpb.Election/Observe', { name: bytes('e') })
  for (const one of [{ ...leader, rev: 1 }, {}, undefined, leader])
    await elect('Resign', { leader: one })

  await call('Maintenance/HashKV')
  await call('KV/Compact', { revision: 3, physical: true })
  for (const revision of [0, 2, 3, 4, 999]) await call('Maintenance/HashKV', { revision })
  for (const service of ['', 'other']) {
    await call('grpc.health.v1.Health/Check', { service })
    await first('grpc.health.v1.Health/Watch', { service })
  }
  for (const [path, body] of [
    ['lock/lock', { name: btoa('j'), lease: '17' }],
    ['lock/unlock', { key: btoa('j/11') }],
    ['election/campaign', { name: btoa('j'), lease: 18, value: btoa('v') }],
    ['election/leader', { name: btoa('j') }],
    ['election/proclaim', {}],
    ['election/resign', { leader: { key: btoa('j/12'), rev: '10' } }],
  ] as const) {
    answers.push([path, await post(url, path, body)])
  }
  const own = ['cluster_id', 'member_id', 'raft_term', 'hash']
  return JSON.parse(JSON.stringify(answers, (field, value) => (own.includes(field) ? 1 : value)))
}

test.runIf(hasServer('etcd'))('the gateway gives the answers of a real etcd', async () => {
  const [real, { etcd }] = await Promise.all([startServer('etcd'), started()])
  onTestFinished(() => real.stop())
  expect(await transcript(etcd.endpoint)).toEqual(await transcript(real.url))
})
