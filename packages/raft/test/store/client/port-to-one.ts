import type { Message, NodeId, Port, Reply } from '@lockstep/process'
import { StoreHost } from '../../store-hosts.ts'

/** A port to a single node that keeps one session. Each message takes a millisecond. */
export class PortToOne implements Port {
  readonly id = 'c1'
  readonly host = new StoreHost('n1', ['n1'], { config: { sessionsMax: 1 } })
  /** What happens to the next request instead of its plain delivery. */
  fate: ((request: Message) => Reply | undefined) | undefined

  constructor() {
    this.host.fire('election')
  }

  wall = (): number => this.host.now
  elapsed = (): number => this.host.now
  random = (): number => 0.5
  sleep = async (ms: number): Promise<void> => void (this.host.now += ms)

  async call(_to: NodeId, request: Message): Promise<Reply | undefined> {
    const { fate } = this
    this.fate = undefined
    return fate === undefined ? this.deliver(this.id, request) : fate(request)
  }

  deliver(from: NodeId, request: Message): Reply | undefined {
    this.host.now++
    this.host.receive(from, { ...request, id: 1 } as Message)
    return this.host.sent('ClientReply')[0]
  }

  /** Another client opens a session, which ends the one before. */
  evict(): void {
    this.deliver('c2', { type: 'OpenSession' })
  }
}
