import { beforeEach, describe, expect, test } from 'vitest'
import type { Primary } from '../../src/core/state-machine.ts'
import type { TreeChange } from '../../src/tree/change.ts'
import { TreeMachine } from '../../src/tree/machine.ts'
import type { DueOperation, Mode, TreeResponse, TreeOperation } from '../../src/tree/operation.ts'
import { who } from './solo.ts'

let machine: TreeMachine
let primary: Primary<TreeOperation | DueOperation, TreeChange>
let counter = 0

/** Carries out an operation at once. */
function carryOut(
  op: TreeOperation | DueOperation,
  elapsed = 0,
  wall = 0,
): TreeResponse | undefined {
  const zxid = { epoch: 1, counter: ++counter }
  const change = primary.prepare(op, zxid, { elapsed, wall })
  return change === undefined ? undefined : machine.apply(change, zxid).answer
}

const create = (path: string, mode: Mode): TreeOperation => ({
  type: 'write',
  session: '1:1',
  connection: '1:1',
  writes: [{ type: 'create', path, data: '', mode, sequential: false }],
})

/** Carries out everything that is due. */
function passTime(elapsed: number): readonly (TreeOperation | DueOperation)[] {
  const due = primary.due?.({ elapsed, wall: 0 }) ?? []
  for (const op of due) carryOut(op, elapsed)
  return due
}

beforeEach(() => {
  counter = 0
  machine = new TreeMachine({ ephemeralsMax: 2, reapEveryMs: 100 })
  primary = machine.lead({ elapsed: 0, wall: 0 })
  carryOut({ type: 'open', secret: 'mine', timeoutMs: 5000, who })
})

describe('a session', () => {
  test('ends with its ephemeral nodes when nobody hears of it for its timeout', () => {
    carryOut(create('/a', 'ephemeral'))
    carryOut(create('/b', 'persistent'))
    carryOut({ type: 'touch', sessions: ['1:1'] }, 3000)
    expect(passTime(8000)).toEqual([])
    expect(passTime(8001)).toEqual([{ type: 'expire', session: '1:1' }])
    expect([...machine.tree.nodes.keys()]).toEqual(['/', '/b'])
    expect(carryOut(create('/c', 'persistent'))).toMatchObject({ code: 'session-expired' })
  })

  test('gets its full time from a new leader', () => {
    primary = machine.lead({ elapsed: 70_000, wall: 0 })
    expect(passTime(75_000)).toEqual([])
    expect(passTime(75_001)).toHaveLength(1)
  })

  test('has a timeout between the shortest and the longest one', () => {
    for (const [asked, timeoutMs] of [
      [1, 4000],
      [1e9, 60_000],
    ] as const) {
      const answer = carryOut({ type: 'open', secret: '', timeoutMs: asked, who })
      expect(answer).toMatchObject({ type: 'session', timeoutMs })
    }
  })

  test('moves to whoever knows its secret, and its earlier connection is over', () => {
    const attach = { type: 'attach', session: '1:1', who } as const
    expect(carryOut({ ...attach, secret: 'guess' })).toMatchObject({ code: 'session-expired' })
    expect(carryOut({ ...attach, secret: 'mine' })).toMatchObject({ type: 'session' })
    expect(carryOut(create('/a', 'persistent'))).toMatchObject({ code: 'session-moved' })
  })

  test('has no more ephemeral nodes than one transaction can delete', () => {
    for (const path of ['/a', '/b']) carryOut(create(path, 'ephemeral'))
    expect(carryOut(create('/c', 'ephemeral'))).toMatchObject({ code: 'too-many-ephemerals' })
    expect(carryOut(create('/c', 'persistent'))).toMatchObject({ type: 'written' })
  })
})

test('a container disappears after its last child, and not before its first', () => {
  carryOut(create('/box', 'container'))
  expect(passTime(1000)).toEqual([])
  carryOut(create('/box/a', 'persistent'))
  expect(passTime(2000)).toEqual([])
  const removal = { type: 'delete', path: '/box/a', version: null } as const
  carryOut({ type: 'write', session: '1:1', connection: '1:1', writes: [removal] })
  expect(passTime(3000)).toEqual([{ type: 'reap', path: '/box' }])
  expect(machine.tree.node('/box')).toBeUndefined()
})

test('a time to live begins anew with each write, and a wall clock that jumps does not end it', () => {
  carryOut(create('/a', { ttlMs: 1000 }))
  const set = { type: 'set', path: '/a', data: '1', version: null } as const
  expect(passTime(500)).toEqual([])
  carryOut({ type: 'write', session: '1:1', connection: '1:1', writes: [set] }, 900, 1e12)
  for (const elapsed of [1000, 1600, 2000]) expect(passTime(elapsed)).toEqual([])
  expect(passTime(2100)).toEqual([{ type: 'reap', path: '/a' }])
})

test('a node that gets a child while its end is decided stays', () => {
  carryOut(create('/box', 'container'))
  carryOut(create('/box/a', 'persistent'))
  expect(carryOut({ type: 'reap', path: '/box' })).toBeUndefined()
  expect(machine.tree.node('/box')).toBeDefined()
})

test('a node whose time is up stays if a write to it is outstanding', () => {
  carryOut(create('/a', { ttlMs: 100 }))
  passTime(100)
  const writes = [{ type: 'set', path: '/a', data: 'fresh', version: null }] as const
  const now = { elapsed: 300, wall: 0 }
  primary.prepare(
    { type: 'write', session: '1:1', connection: '1:1', writes },
    { epoch: 1, counter: ++counter },
    now,
  )
  expect(passTime(300)).toEqual([{ type: 'reap', path: '/a' }])
  expect(machine.tree.node('/a')).toBeDefined()
})
