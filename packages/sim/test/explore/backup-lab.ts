import type { Context, Message, NodeId, Process, RecoveredState } from '@lockstep/process'
import { defineLab, type Exploring, type Lab } from '@lockstep/sim'

interface Note extends Message {
  readonly type: 'add' | 'copy' | 'copied' | 'added'
  readonly count?: number
}

/** n1 counts additions, and answers once its own disk and that of a backup have one. */
class Replica implements Process<Note, number> {
  readonly #context: Context<Note, number>
  readonly #backups: readonly NodeId[]
  readonly #isEarly: boolean
  #count = 0
  #answered = 0

  constructor(context: Context<Note, number>, nodes: readonly NodeId[], isEarly: boolean) {
    this.#context = context
    this.#backups = nodes.slice(1)
    this.#isEarly = isEarly
  }

  start({ entries }: RecoveredState<number, unknown>): void {
    this.#count = entries.at(-1) ?? 0
  }

  receive(from: NodeId, { type, count = 0 }: Note): void {
    const context = this.#context
    if (type === 'add') {
      context.append(++this.#count)
      context.setTimer('resend', 50)
      this.timeout()
    } else if (type === 'copy') {
      if (count > this.#count) context.append((this.#count = count))
      if (this.#isEarly) context.send(from, { type: 'copied', count })
      else context.sendOnceSynced(from, { type: 'copied', count })
    } else if (count > this.#answered) {
      this.#answered = count
      context.mark('answered')
      context.send('c0', { type: 'added', count })
    }
  }

  timeout(): void {
    for (const to of this.#backups)
      this.#context.sendOnceSynced(to, { type: 'copy', count: this.#count })
  }

  view(): { readonly id: NodeId; readonly count: number } {
    return { id: this.#context.id, count: this.#count }
  }
}

/** With two nodes, neither may start with less than was answered. */
export const exploring: Exploring<object, number> = {
  bounds: { nodes: 2, adds: 2, crashes: 1, stalls: 1 },
  requests: (process) =>
    (process as Replica).view().id === 'n1'
      ? [{ name: 'add', message: { type: 'add' }, counts: 'adds' }]
      : [],
  look: (process) => (process as Replica).view().count,
  judge({ node, look, before, replies }, past) {
    for (const { count } of replies as readonly Note[]) past.set('answered', count)
    if (before !== undefined || look >= Number(past.get('answered') ?? 0)) return undefined
    return { invariant: 'durability', text: `${node} came back with ${look}` }
  },
  marks: ['answered'],
}

export const backupLab: Lab = defineLab({
  name: 'backup',
  flaws: [{ name: 'ack-early', text: 'A backup answers before its sync.' }],
  build: (context, nodes, { flaws }) => new Replica(context, nodes, flaws.includes('ack-early')),
  client: () => Promise.resolve(),
  judges: [],
  exploring,
})
