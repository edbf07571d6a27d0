import { expect, test } from 'vitest'
import { EtcdSubject } from '../../src/size/etcd-subject.ts'
import { measureSize } from '../../src/size/size.ts'
import { ZooKeeperSubject } from '../../src/size/zookeeper-subject.ts'

const share = process.env['LOCKSTEP_LONG'] === '1' ? 1 / 50 : 1 / 250

test.each([
  ['etcd', () => EtcdSubject.start('lockstep'), 200_000],
  ['zookeeper', () => ZooKeeperSubject.start('lockstep'), 1_000_000],
])(
  'lockstep %s keeps its keys through a wiped follower and a kill, at a fraction of the size',
  async (_, start, allKeys) => {
    const keys = share * allKeys
    expect(await measureSize(await start(), share)).toMatchObject({ keys, isSessionAlive: true })
  },
  300_000,
)
