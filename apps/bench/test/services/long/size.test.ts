import { expect, test } from 'vitest'
import { EtcdSubject } from '../../../src/size/etcd-subject.ts'
import { measureSize } from '../../../src/size/size.ts'
import { ZooKeeperSubject } from '../../../src/size/zookeeper-subject.ts'

test.each([
  ['etcd', () => EtcdSubject.start('lockstep'), 4000],
  ['zookeeper', () => ZooKeeperSubject.start('lockstep'), 20_000],
])(
  'lockstep %s keeps its keys through a wiped follower and a kill, at a fiftieth of the size',
  async (_, start, keys) => {
    expect(await measureSize(await start(), 1 / 50)).toMatchObject({ keys, isSessionAlive: true })
  },
  300_000,
)
