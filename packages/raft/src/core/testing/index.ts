/**
 * A cluster driven by a test. The test decides which messages arrive and which are lost, whose timer fires,
 * and which node crashes. Nothing else happens.
 *
 * The simulator draws the course of events from a seed. A script states one course of events and its exact
 * outcome: a sentence of the paper, a behaviour of another implementation, a bug that was found once. The
 * driver knows no test framework.
 *
 * ```ts
 * import assert from 'node:assert/strict'
 * import { Cluster, diskOf } from '@lockstep/raft/testing'
 *
 * // A leader that is cut off cannot commit. It follows the leader that was elected meanwhile.
 * const cluster = new Cluster([diskOf([]), diskOf([]), diskOf([])])
 * cluster.campaign('n1')
 * cluster.isolate('n1')
 * cluster.propose('n1')
 * assert.equal(cluster.inspect('n1').commit, 1)
 *
 * cluster.campaign('n2')
 * cluster.heal()
 * cluster.beat('n2')
 * cluster.beat('n2')
 * assert.equal(cluster.inspect('n1').role, 'follower')
 * assert.deepEqual(cluster.at('n1').terms, [1, 2])
 *
 * // The transcript shows every message.
 * cluster.transcript.take()
 * cluster.at('n2').autoSync = false
 * cluster.at('n3').fire('election')
 * cluster.deliver()
 * assert.match(cluster.transcript.text, /n3 > n2: RequestVote term=3 lastIndex=2 lastTerm=2/)
 * // The vote of n2 is not on disk yet, so n3 may not receive it. A crash loses it.
 * cluster.crash('n2')
 * assert.equal(cluster.at('n2').disk.isSynced, true)
 * cluster.restart('n2')
 * assert.equal(cluster.inspect('n2').term, 2)
 * ```
 *
 * A script drives a cluster with `campaign`, `propose`, `beat`, `tick`, `crash` and `restart`. It loses
 * messages with `cut`, `isolate` and `drop`, holds them back with `Host.take` and `deliverOnce`, and looks
 * with `inspect`, `Host.raft` and `transcript`. `Host` alone is one node whose peers are played by the test.
 *
 * The nodes replicate a `Tape`, which remembers its commands. To drive a machine of your own, give `build`:
 *
 * ```ts
 * import assert from 'node:assert/strict'
 * import { replicated } from '@lockstep/raft'
 * import { Cluster } from '@lockstep/raft/testing'
 *
 * class Sum {
 *   #sum = 0
 *   apply = (by: number): number => (this.#sum += by)
 *   query = (): number => this.#sum
 *   save = (): number => this.#sum
 *   restore = (sum: number): void => void (this.#sum = sum)
 * }
 *
 * const cluster = new Cluster([[], [], []], {
 *   build: (options) => replicated(() => new Sum(), options),
 * })
 * cluster.campaign('n1')
 * cluster.apply('n1', 2)
 * cluster.crash('n1')
 * cluster.campaign('n2')
 * assert.deepEqual(cluster.apply('n2', 3), { type: 'applied', value: 5 })
 * ```
 *
 * @module
 */
export { Cluster, type ClusterOptions, type Match } from './cluster.ts'
export { Disk, diskOf, entryOf } from './disk.ts'
export {
  type DrivenNode,
  figure2,
  figure2Rules,
  Host,
  type HostOptions,
  type Sent,
  type Timer,
} from './host.ts'
export { Tape } from './tape.ts'
export { lineOf, Transcript } from './transcript.ts'
export { paper, type Rules } from '../rules.ts'
export { asIndex, asTerm } from '../term.ts'
