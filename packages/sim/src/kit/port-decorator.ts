import type { Message, Milliseconds, NodeId, Port, Reply } from '@lockstep/process'

/** A port that makes its calls in its own way, and leaves all else to the port within. */
export abstract class PortDecorator implements Port {
  readonly id: NodeId
  protected readonly inner: Port

  constructor(inner: Port) {
    this.id = inner.id
    this.inner = inner
  }

  abstract call(to: NodeId, request: Message, timeout: Milliseconds): Promise<Reply | undefined>

  get isClosed(): boolean {
    return this.inner.isClosed === true
  }

  locate(node: NodeId, address: string): void {
    this.inner.locate?.(node, address)
  }

  wall(): Milliseconds {
    return this.inner.wall()
  }

  elapsed(): Milliseconds {
    return this.inner.elapsed()
  }

  random(label: string): number {
    return this.inner.random(label)
  }

  sleep(after: Milliseconds): Promise<void> {
    return this.inner.sleep(after)
  }
}
