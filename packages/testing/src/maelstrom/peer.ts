/** The part of a test node that speaks Maelstrom's protocol. It does no I/O, so it also runs in virtual time. */

/** The fields of all workloads' messages. */
export interface Body {
  readonly type: string
  readonly msg_id: number
  readonly in_reply_to?: number
  readonly node_id: string
  readonly node_ids: readonly string[]
  readonly echo: string
  readonly message: number
  readonly element: number
  readonly delta: number
  readonly key: string
  readonly msg: number
  readonly value: unknown
  readonly offsets: Readonly<Record<string, number>>
  readonly txn: readonly (readonly [string, number, number])[]
}

/** Returns the fields of the reply. */
export type Handler = (body: Body) => object | Promise<object>

export class Peer {
  id = ''
  nodes: readonly string[] = []
  /** Called every 100 ms. */
  onTick = (): void => {}
  readonly #print: (line: string) => void
  readonly #handlers = new Map<string, Handler>()
  readonly #waiting = new Map<number, (reply: Body) => void>()
  #lastId = 0

  constructor(print: (line: string) => void) {
    this.#print = print
    this.on('topology', () => ({}))
    this.on('init', ({ node_id, node_ids }) => {
      this.id = node_id
      this.nodes = node_ids
      return {}
    })
  }

  on(type: string, handler: Handler): void {
    this.#handlers.set(type, handler)
  }

  send(dest: string, body: object): void {
    this.#print(JSON.stringify({ src: this.id, dest, body }))
  }

  call(dest: string, body: object): Promise<Body> {
    const id = ++this.#lastId
    this.send(dest, { ...body, msg_id: id })
    return new Promise((resolve) => this.#waiting.set(id, resolve))
  }

  async receive(line: string): Promise<void> {
    const { src, body } = JSON.parse(line) as { readonly src: string; readonly body: Body }
    if (body.in_reply_to !== undefined) return this.#waiting.get(body.in_reply_to)?.(body)
    const fields = await this.#handlers.get(body.type)?.(body)
    if (fields === undefined || !('msg_id' in body)) return
    this.send(src, { type: `${body.type}_ok`, ...fields, in_reply_to: body.msg_id })
  }
}
