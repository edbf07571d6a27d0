import type { Context, Message, Process } from '@lockstep/process'
import { type Exploring, type Lab, withServers } from '@lockstep/sim'
import { backupLab } from './backup-lab.ts'

type Note = Message & { readonly value?: number }

/** Servers of this kind, whose replies to the client must never repeat or be 'bad'. */
export function labOf(
  nodes: number,
  build: (context: Context) => Partial<Process>,
  own: Partial<Exploring> = {},
): Lab {
  const ids = Array.from({ length: nodes }, (_, index) => `n${index + 1}`)
  const idle = { start() {}, receive() {}, timeout() {} }
  const servers = ids.map((id) => ({
    id,
    build: (context: Context) => ({ ...idle, view: () => id, ...build(context) }),
  }))
  return {
    ...withServers(backupLab, () => servers),
    exploring: {
      bounds: { nodes, requests: 1, crashes: 0 },
      requests: (process) =>
        process.view() === 'n1'
          ? []
          : [{ name: 'go', message: { type: 'go' }, counts: 'requests' }],
      look: () => null,
      judge({ replies }, past) {
        for (const { type } of replies) {
          if (type === 'bad' || past.has(type)) return { invariant: 'good', text: type }
          past.set(type, true)
        }
        return undefined
      },
      ...own,
    },
  }
}

/** Each server reads a counter at n1, writes it back plus one, and issues that number. */
export function tickets(context: Context): Partial<Process> {
  let counter = 0
  const send = (to: string, type: string, value?: number) =>
    context.send(to, { type, value } as Note)
  return {
    receive(from, { type, value = 0 }: Note) {
      if (type === 'go') send('n1', 'read')
      if (type === 'read') send(from, 'value', counter)
      if (type === 'value') send('n1', 'write', value + 1)
      if (type === 'write') send(from, 'written', (counter = value))
      if (type === 'written') context.send('c0', { type: `ticket ${value}` })
    },
  }
}

/** n2 sends 'a' and 'b' to n1, which must not get the sequence `bad`. */
export function receiving(bad: string): (context: Context) => Partial<Process> {
  return (context) => {
    let got = ''
    return {
      receive(_, { type }) {
        if (type === 'go') for (const one of 'ab') context.send('n1', { type: one })
        else if ((got += type) === bad) context.send('c0', { type: 'bad' })
      },
    }
  }
}

/** A request writes three entries, and a restart must not find exactly two. */
export function writing(context: Context): Partial<Process> {
  return {
    start: ({ entries }) => entries.length === 2 && context.send('c0', { type: 'bad' }),
    receive() {
      for (const entry of 'abc') context.append(entry)
    },
  }
}
