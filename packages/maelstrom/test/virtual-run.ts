import type { Process } from '@lockstep/process'
import { run } from '@lockstep/sim'
import { Peer } from '@lockstep/testing/maelstrom/peer'
import { settingsOf, type TestOptions } from '../src/options.ts'
import type { Packet } from '../src/protocol/message.ts'
import { labOf } from '../src/run/lab.ts'
import { NodeProcess, outputTimer } from '../src/run/node-process.ts'
import { TestState } from '../src/run/test-state.ts'
import { type Call, callsOf } from '../src/workloads/calls.ts'

export interface VirtualRun {
  readonly state: TestState
  readonly calls: readonly Call[]
}

/** Runs a test without OS processes and in virtual time, so that the seed decides all of it. */
export async function virtualRun(
  options: TestOptions,
  setUp: (peer: Peer, print: (line: string) => void) => void,
): Promise<VirtualRun> {
  const state = new TestState(
    settingsOf({ nodeCount: 3, timeLimitMs: 3_000, rate: 20, ...options }),
  )
  const lab = labOf(state, (context): Process<Packet> => {
    const node = new NodeProcess(context, state, (line) => void peer.receive(line))
    const print = (line: string): void => {
      node.printed(line)
      context.setTimer(outputTimer, 1)
    }
    const peer = new Peer(print)
    setUp(peer, print)
    return {
      leavesPromises: true,
      start() {
        context.setTimer('tick', 100)
        node.start()
      },
      receive: (from, packet) => node.receive(from, packet),
      timeout(timer) {
        if (timer === outputTimer) return node.timeout()
        context.setTimer('tick', 100)
        peer.onTick()
      },
      view: () => node.view(),
    }
  })
  const { history } = await run(lab, lab.scenario)
  return { state, calls: callsOf(history) }
}
