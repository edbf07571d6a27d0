import type { Context, Message, Process } from '@lockstep/process'
import {
  type Bounds,
  explore,
  type Exploring,
  type Lab,
  parseScenario,
  run,
  withServers,
} from '@lockstep/sim'
import { describe, expect, test } from 'vitest'
import { backupLab } from './backup-lab.ts'

type Note = Message & { readonly value?: number }

/** Servers of this kind, whose replies to the client must never repeat or be 'bad'. */
function labOf(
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
function tickets(context: Context): Partial<Process> {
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
function receiving(bad: string): (context: Context) => Partial<Process> {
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
function writing(context: Context): Partial<Process> {
  return {
    start: ({ entries }) => entries.length === 2 && context.send('c0', { type: 'bad' }),
    receive() {
      for (const entry of 'abc') context.append(entry)
    },
  }
}

const serial = { overlaps: 0, delays: 0, stalls: 0, duplicates: 0, partialWrites: 0 }
const ticketLab = labOf(3, tickets, { bounds: { nodes: 3, requests: 2, crashes: 0 } })

describe('a bound', () => {
  test.for<[string, string, Lab, Bounds]>([
    ['overlaps', 'a lost update', ticketLab, {}],
    ['delays', 'a lost update', ticketLab, {}],
    ['delays', 'a message that overtakes', labOf(2, receiving('ba')), {}],
    ['delays', 'a single lost message', labOf(2, receiving('b')), {}],
    ['duplicates', 'a late copy', labOf(2, receiving('aba')), {}],
    ['partialWrites', 'a part of the writes', labOf(2, writing), { crashes: 1, stalls: 1 }],
  ])('of %s is needed to find %s, and the simulator replays it', async ([bound, , lab, more]) => {
    const without = await explore(lab, { bounds: { ...serial, ...more } })
    expect(without.verdict).toMatchObject({
      is: 'holds',
      text: expect.stringContaining('requests never overlap'),
    })
    expect(without.leavesOut.join()).toContain(`(${bound}=0)`)
    const { counterexample, verdict } = await explore(lab, { bounds: { ...serial, [bound]: 1 } })
    const scenario = parseScenario(JSON.parse(JSON.stringify(counterexample?.scenario)), [lab])
    expect(verdict).toMatchObject({ is: 'violated', by: 'good' })
    expect((await run(lab, scenario)).verdict).toEqual(verdict)
  })

  test('of delays lets no message overtake on a link that keeps its order', async () => {
    const fifo = (lab: Lab): Lab => ({ ...lab, net: { ...lab.net, fifo: true } })
    const bounds = { ...serial, delays: 2 }
    expect((await explore(fifo(labOf(2, receiving('ba'))), { bounds })).end).toBe('exhausted')
    expect((await explore(fifo(ticketLab), { bounds })).end).toBe('counterexample')
  })

  test('of partitions limits the rounds that leave out a server', async () => {
    const lab = labOf(2, (context) => {
      let open = 0
      return {
        receive(from, { type }) {
          if (type === 'ping') context.send(from, { type: 'pong' })
          if (type === 'pong') open--
          if (type === 'go' && open++ === 2) context.send('c0', { type: 'bad' })
          if (type === 'go') context.send('n1', { type: 'ping' })
        },
      }
    })
    const search = (partitions: number) =>
      explore(lab, { bounds: { ...serial, requests: 3, partitions } })
    expect((await search(1)).end).toBe('exhausted')
    expect((await search(2)).end).toBe('counterexample')
  })
})

describe('by default', () => {
  test.for([{}, { requests: 3 }])('requests overlap, also with the bounds %j', async (bounds) => {
    expect((await explore(ticketLab, { bounds })).verdict.text).toBe('ticket 1')
  })

  test('a lab that may crash also crashes between its writes', async () => {
    const { counterexample } = await explore(labOf(2, writing), { bounds: { crashes: 1 } })
    expect(counterexample?.rounds).toEqual([
      "n2 gets the request 'go'; n2 crashes, keeps 2 of 3 unsynced writes, and restarts",
    ])
  })

  test('a request begins while another waits for the disk', async () => {
    const lab = labOf(2, (context) => {
      let [issued, waiting] = [0, 0]
      return {
        receive: () => (waiting++, context.append(++issued)),
        synced() {
          for (; waiting > 0; waiting--) context.send('c0', { type: `ticket ${issued}` })
        },
      }
    })
    expect((await explore(lab, { bounds: { requests: 2 } })).counterexample?.rounds).toEqual([
      "n2 gets the request 'go'; n2's disk stalls",
      "n2 gets the request 'go'",
    ])
  })

  test.for<[string, (context: Context) => Partial<Process>]>([
    [
      'after a first sync',
      (context) => {
        let isApplying = false
        return {
          ...writing(context),
          receive: () => ((isApplying = true), context.append('intent')),
          synced() {
            for (const entry of isApplying ? 'ab' : '') context.append(entry)
            isApplying = false
          },
        }
      },
    ],
    [
      'at the first start',
      (context) => ({
        start({ entries }) {
          if (entries.length === 1) throw new Error('half of the first writes')
          for (const entry of entries.length === 0 ? 'ab' : '') context.append(entry)
        },
      }),
    ],
  ])('a node crashes between its writes %s', async ([, build]) => {
    const { counterexample } = await explore(labOf(2, build), { bounds: { crashes: 1 } })
    expect(counterexample?.rounds).toEqual([
      expect.stringContaining('keeps 1 of 2 unsynced writes'),
    ])
  })

  test('a link that keeps its order loses a single message', async () => {
    const lab = labOf(2, receiving('b'))
    const { counterexample } = await explore({ ...lab, net: { ...lab.net, fifo: true } })
    expect(counterexample?.rounds).toEqual([
      "n2 gets the request 'go'; n1 gets b; a to n1 is late or lost",
    ])
  })

  test("a node's messages to itself arrive in order, and the verdict claims no late one", async () => {
    const lab = labOf(2, (context) => {
      let got = ''
      return {
        receive(_, { type }) {
          if (type === 'go') for (const one of 'ab') context.send('n2', { type: one })
          else got += type
          if (type === 'a') context.send('n2', { type: 'c' })
          if (!'abc'.startsWith(got)) context.send('c0', { type: 'bad' })
        },
      }
    })
    expect((await explore(lab)).verdict).toEqual({
      is: 'holds',
      text: expect.stringMatching(/up to 2 nodes and requests=1$/),
    })
  })

  test('the searches can be picked by name', async () => {
    expect((await explore(ticketLab, { searches: ['plain'] })).end).toBe('exhausted')
    expect((await explore(ticketLab, { searches: ['overlaps'] })).end).toBe('counterexample')
  })

  test('messages are duplicated only if the network of the lab does that', async () => {
    const lab = labOf(2, receiving('aba'))
    expect((await explore(lab)).verdict.is).toBe('holds')
    expect((await explore({ ...lab, net: { ...lab.net, duplicate: 0.1 } })).verdict.is).toBe(
      'violated',
    )
  })
})

describe("a lab's own searches", () => {
  const go = { do: 'request', node: 'n2', name: 'go' } as const
  const withSearches = (bad: string, searches: Exploring['searches'] = {}) =>
    labOf(2, receiving(bad), { searches })

  test('take turns, so that an endless one hides no counterexample', async () => {
    const lab = withSearches('ba', {
      endless: { bounds: { requests: Infinity } },
      late: { bounds: { delays: 1 } },
    })
    const { searches, bounds } = await explore(lab)
    expect(searches?.map(({ end }) => end)).toEqual(['complete', 'counterexample'])
    expect(bounds).toMatchObject({ delays: 1 })
  })

  test('hold only if all are exhausted', async () => {
    const lab = withSearches('never', { small: {}, endless: { bounds: { requests: Infinity } } })
    expect((await explore(lab, { roundsMax: 200 })).verdict).toMatchObject({
      is: 'unknown',
      text: expect.stringContaining('ended 1 of them'),
    })
    expect((await explore(lab, { searches: ['small'] })).verdict.is).toBe('holds')
  })

  test('keep their own levels, although they share their steps', async () => {
    const counting = (context: Context) => {
      let count = 0
      return {
        receive: () => ++count === 2 && context.send('c0', { type: 'two' }),
        view: () => (context.id === 'n1' ? 'n1' : count),
      }
    }
    const lab = labOf(2, counting, {
      bounds: { nodes: 2, requests: Infinity, crashes: 0, count: 1 },
      look: (process) => Number(process.view()) || 0,
      levels: (count) => ({ count: count as number }),
      searches: { narrow: {}, wide: { bounds: { count: 3 } } },
    })
    const { searches, verdict } = await explore(lab)
    expect(searches?.map(({ states }) => states)).toEqual([2, 4])
    expect(verdict.is).toBe('holds')
  })

  test.for([
    [[go, go], 'ababab'],
    [[{ ...go, without: ['n1'] }, go], 'abab'],
    [[{ ...go, losing: ['a'] }], 'bab'],
  ] as const)('begin after the setup %j, which uses up no bound', async ([setup, bad]) => {
    const { counterexample, depth } = await explore(withSearches(bad, { only: { setup } }))
    expect(counterexample?.rounds).toHaveLength(setup.length + 1)
    expect(depth).toBe(0)
  })

  test.for([{ bound: {} }, { setup: go }, { setup: [{ ...go, without: ['n9'] }] }])(
    'are refused with the mistake %j',
    async (only) => {
      const lab = withSearches('never', { only } as Exploring['searches'])
      await expect(explore(lab)).rejects.toMatchObject({ code: 'bad-search' })
    },
  )

  test('are unknown if the setup loses a type that nobody sends', async () => {
    const lab = withSearches('never', { only: { setup: [{ ...go, losing: ['A'] }] } })
    expect((await explore(lab)).verdict.is).toBe('unknown')
  })

  test('are unknown if an event of the setup cannot happen', async () => {
    const lab = withSearches('never', { only: { setup: [go, { ...go, node: 'n1' }] } })
    expect((await explore(lab)).verdict).toMatchObject({
      is: 'unknown',
      text: expect.stringContaining(`the setup's {"do":"request","node":"n1"`),
    })
  })
})

describe('a verdict claims an overlap', () => {
  const claimsOverlap = async (build, own) => {
    const { verdict, leavesOut } = await explore(
      labOf(2, build, { judge: () => undefined, ...own }),
      { searches: ['overlaps'] },
    )
    const isClaimed = verdict.text.includes('1 overlap')
    expect(leavesOut.join().includes('in flight (none happened)')).toBe(!isClaimed)
    return isClaimed
  }
  const bounds = { nodes: 2, requests: 2, crashes: 0 }

  test('only with a second request', async () => {
    expect(await claimsOverlap(tickets, {})).toBe(false)
    expect(await claimsOverlap(tickets, { bounds })).toBe(true)
  })

  test.each([false, true])('only if that is no retry: distinct ids %s', async (isDistinct) => {
    const deduplicating = (context: Context) => {
      const seen = new Set()
      return {
        receive: (from, { id }) =>
          from === 'c0' && !seen.has(id) && seen.add(id) && context.send('n1', { type: 'work' }),
      }
    }
    const requests = (process, _, earlier) =>
      process.view() === 'n1'
        ? []
        : [
            {
              name: 'go',
              message: { type: 'go', id: isDistinct ? earlier : 0 },
              counts: 'requests',
            },
          ]
    expect(await claimsOverlap(deduplicating, { bounds, requests })).toBe(isDistinct)
  })
})
