import { expect, it } from 'vitest'
import { paper } from '../../../src/core/rules.ts'
import { ask, change, clusterOf, config, used } from './script.ts'

/** How many committed entries n2 lacks when it leads: it was away for the change, and n1 lost its disk. */
function lostBy(mode: 'auto' | 'simple'): number {
  const cluster = clusterOf(2, 3, { config, rules: paper })
  change(cluster, 'l3')
  cluster.beat('n1')
  const { last } = cluster.inspect('n2')
  cluster.isolate('n2')
  ask(cluster, 'n1', 'p3', { mode })
  cluster.deliver()
  cluster.propose('n1')
  const { commit } = cluster.inspect('n1')
  cluster.heal()
  cluster.isolate('n3')
  cluster.wipe('n1')
  cluster.pass(1000)
  cluster.campaign('n2')
  expect(cluster.inspect('n2').role).toBe('leader')
  return commit - last
}

it('a third voter commits nothing behind the back of one of the two', () => {
  expect(lostBy('auto')).toBe(0)
  expect(lostBy('simple')).toBe(2)
})

it('a third voter is added by one request all the same', () => {
  const cluster = clusterOf(2, 3, { config, rules: paper })
  expect(change(cluster, 'v3')).toMatchObject({ type: 'changed' })
  expect(used(cluster, 'n1', 'n2', 'n3')).toEqual(Array(3).fill('(1 2 3)'))
})

/** The role that n1 reaches: it removed n2 while it was cut off, n2 and n3 went on, and n3 lost its disk. */
function roleAfter(mode: 'auto' | 'simple'): string {
  const cluster = clusterOf(3, 3, { config, rules: paper })
  cluster.isolate('n1')
  ask(cluster, 'n1', 'r2', { mode })
  cluster.pass(1000)
  cluster.campaign('n3')
  cluster.propose('n3')
  expect(cluster.inspect('n3').commit).toBeGreaterThan(cluster.inspect('n1').commit)
  cluster.wipe('n3')
  cluster.restart('n1')
  cluster.heal()
  cluster.pass(1000)
  cluster.campaign('n1')
  return cluster.inspect('n1').role
}

it('a removal that was never committed does not let one of the other two lead with a blank vote', () => {
  expect(roleAfter('auto')).not.toBe('leader')
  expect(roleAfter('simple')).toBe('leader')
})
