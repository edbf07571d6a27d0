/** A web worker that times swarms of Raft. It replies to each request with the runs per second. */
import { raftLab } from '@lockstep/raft/lab'
import { swarm, swarmScenario, type Turn } from '@lockstep/sim'

/** Which seeds to run, and whether each yield to the event loop posts its own message. */
export interface SwarmRequest {
  readonly firstSeed: number
  readonly runs: number
  readonly isPlain: boolean
}

interface Port {
  postMessage(message: number): void
  onmessage: ((event: { readonly data: SwarmRequest }) => void) | null
}

const { port1, port2 } = new MessageChannel() as unknown as Record<'port1' | 'port2', Port>
const plainTurn: Turn = () =>
  new Promise((resolve) => {
    port1.onmessage = () => resolve()
    port2.postMessage(0)
  })

async function timed({ isPlain, ...seeds }: SwarmRequest): Promise<number> {
  const began = performance.now()
  const options = isPlain ? { ...seeds, turn: plainTurn } : seeds
  const { runs } = await swarm(raftLab, swarmScenario(raftLab, []), options)
  return (runs * 1000) / (performance.now() - began)
}

const scope = globalThis as unknown as Port
scope.onmessage = ({ data }) =>
  void timed(data).then(
    (rate) => scope.postMessage(rate),
    () => scope.postMessage(Number.NaN),
  )
