import { Command } from 'commander'
import { expect, test } from 'vitest'
import { type EtcdFlags, etcdFlags, etcdOptionsOf } from '../../src/raft/etcd-flags.ts'

function read(...words: string[]) {
  const command = etcdFlags().reduce((all, one) => all.addOption(one), new Command().exitOverride())
  const flags = command.parse(words, { from: 'user' }).opts<EtcdFlags>()
  return { ...etcdOptionsOf(flags), logLevel: flags.logLevel }
}

test.each([
  '--cert-file=',
  '--key-file=',
  '--peer-trusted-ca-file=',
  '--data-dir=',
  '--initial-cluster-token=',
  '--auto-compaction-retention=',
  '--auto-compaction-retention=0h0m0s',
  '--snapshot-count=0',
  '--client-cert-auth=f',
  '--experimental-watch-progress-notify-interval=0s',
])('%s means the default', (word) => {
  expect(read(word)).toStrictEqual(read())
})

test("etcd's log levels and fractional durations are accepted", () => {
  expect(
    read('--log-level=fatal', '--experimental-watch-progress-notify-interval=1.5s'),
  ).toMatchObject({ logLevel: 'error', progressNotifyMs: 1500 })
})

test('an empty CA does not turn off --client-cert-auth', () => {
  expect(read('--client-cert-auth=t', '--trusted-ca-file=').clientTls).toEqual({
    clientCertAuth: true,
  })
})
