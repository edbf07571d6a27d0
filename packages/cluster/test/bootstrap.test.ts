import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { Build } from '@lockstep/process'
import { inDirectory } from '@lockstep/servers'
import type { Lab } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { Bootstrap, buildOf } from '../src/bootstrap.ts'
import { liveScenario } from '../src/live-scenario.ts'
import type { Roster } from '../src/roster.ts'
import { lab as plain } from './counter.ts'

const replacement: Build = () => {
  throw new Error('it is never built')
}
const lab: Lab = {
  ...plain,
  processes: (scenario) => plain.processes(scenario).map((one) => ({ ...one, replacement })),
}
const ids = ['n1', 'n2']
const roster: Roster = { v: 1, founders: 2, nodes: ids.map((id) => ({ id, joins: false })) }
const node = { id: 'n1', cluster: 'test', directory: '', nodes: 2 }

test.each<[string, readonly string[], boolean, readonly string[]]>([
  ['a new directory', [], false, []],
  ['a first start that may have been cut short', ids, false, []],
  ['a lost folder', ['n2'], false, ['n1']],
  ['a cluster whose members have changed', ids, true, ids],
])('who must not bootstrap after %s', async (_, folders, isStored, forbidden) => {
  await inDirectory(async (directory) => {
    for (const id of ids) await mkdir(join(directory, id))
    for (const id of folders) await mkdir(join(directory, id, 'log'))
    const bootstrap = new Bootstrap({ lab, directory, nodes: 2 }, roster, isStored)
    expect(ids.filter((id) => bootstrap.isForbidden(id))).toEqual(forbidden)
    bootstrap.onDiskLost('n2', 1)
    expect(bootstrap.isForbidden('n2')).toBe(true)
    bootstrap.onDiskLost('n2', 0)
    expect(bootstrap.isForbidden('n2')).toBe(false)
  })
})

test('a node that must not bootstrap runs its replacement, and a lab without one refuses', () => {
  const scenario = liveScenario(lab, { nodes: 2 })
  const forbidden = { ...node, bootstrap: false }
  expect(buildOf(lab, scenario, node)).not.toBe(replacement)
  expect(buildOf(lab, scenario, forbidden)).toBe(replacement)
  expect(() => buildOf(plain, scenario, forbidden)).toThrow('have no bootstrap')
})

test('only a node at a fixed port waits for an existing cluster', () => {
  const delays: number[] = []
  const bootstrapping = (config: object, given: { readonly bootstrapDelayMs: number }): object => {
    delays.push(given.bootstrapDelayMs)
    return config
  }
  const waiting: Lab = { ...plain, live: { config: {}, bootstrapping } }
  for (const port of [0, 7001]) {
    const listen = { host: '127.0.0.1', port }
    buildOf(waiting, liveScenario(waiting, { nodes: 2 }), { ...node, listen })
  }
  expect(delays).toEqual([0, 1250])
})
