import { expect, test } from 'vitest'
import { readAll } from '../../src/node/zookeeper/serving/reads.ts'
import { Tree } from '../../src/tree/tree.ts'
import { who } from '../tree/solo.ts'

test("a multiRead counts a quota's usage once, however often it asks", () => {
  let walks = 0
  class CountingTree extends Tree {
    override subtree(top: string) {
      walks++
      return super.subtree(top)
    }
  }
  const tree = new CountingTree()
  const path = '/zookeeper/quota/a/zookeeper_stats'
  for (const one of ['/a', path]) tree.put(one, tree.node('/')!)
  const get = { type: 'getData', path, watch: false } as const
  const usage = { content: { data: 'count=1,bytes=0' } }
  expect(readAll([get, get], { tree, who, session: '' })).toMatchObject({ parts: [usage, usage] })
  expect(walks).toBe(1)
})
