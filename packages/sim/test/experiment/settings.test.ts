import { blankScenario, settingsOf, withSettings } from '@lockstep/sim'
import { parseValues, spreadOf, variantsOf } from '@lockstep/sim/internal'
import * as v from 'valibot'
import { expect, test } from 'vitest'
import { lab as counter } from './exact.ts'

const configSchema = v.partial(
  v.strictObject({
    copies: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(5)),
    mode: v.picklist(['sync', 'async']),
    isFast: v.boolean(),
    nodes: v.number(),
    label: v.string(),
  }),
)
const config = { copies: 2, mode: 'sync', isFast: false, nodes: 9 }
const lab = { ...counter, config, schemas: { ...counter.schemas, config: configSchema } }
const blank = blankScenario(lab)

test('a lab that declares nothing gets its form from its schema', () => {
  expect(settingsOf(lab, blank).filter(({ section }) => section === 'settings')).toMatchObject([
    { name: 'copies', type: 'number', value: 2, min: 1, max: 5, isInteger: true },
    { name: 'mode', type: 'choice', value: 'sync', choices: ['sync', 'async'] },
    { name: 'isFast', type: 'boolean', value: false },
    { name: 'config.nodes', value: 9 },
    { name: 'label', type: 'text', value: null, isOptional: true },
  ])
})

test('values are read as on a command line', () => {
  const values = {
    copies: '3',
    mode: 'async',
    isFast: 'true',
    label: '007',
    nodes: '5',
    'net.loss': '0.05',
  }
  expect(withSettings(lab, blank, values)).toMatchObject({
    nodes: 5,
    config: { copies: 3, mode: 'async', isFast: true, label: '007' },
    net: { loss: 0.05, delayMinMs: 1 },
  })
})

test.each([
  [{ copys: 1 }, /expected one of .*copies/],
  [{ copies: 6 }, /at most 5/],
  [{ copies: 1.5 }, /a whole number/],
  [{ copies: '' }, /a number/],
  [{ copies: null }, /a number/],
  [{ mode: 'Sync' }, /one of sync, async/],
  [{ isFast: 'yes' }, /one of true, false/],
  [{ healMs: 1000 }, /load.fromMs/],
])('%j is refused', (values, reason) => {
  expect(() => withSettings(lab, blank, values)).toThrow(reason)
})

test('a setting without effect is neither offered nor taken, in whichever order it is given', () => {
  const settings = [{ name: 'copies', label: 'Copies', applies: ({ mode }) => mode === 'async' }]
  const declared = { ...lab, form: { settings } }
  expect(settingsOf(declared, blank).map(({ name }) => name)).not.toContain('copies')
  expect(() => withSettings(declared, blank, { copies: 3 })).toThrow('has an effect')
  expect(withSettings(declared, blank, { copies: 3, mode: 'async' }).config).toMatchObject({
    copies: 3,
  })
})

test('fewer nodes leave their sites, but not their faults', () => {
  const placed = { ...blank, nodes: 5, sites: { east: [], west: ['n4', 'n5'] } }
  expect(withSettings(lab, placed, { nodes: 4 }).sites.west).toEqual(['n4'])
  expect(withSettings(lab, placed, { 'sites.west': 3 }).sites.west).toEqual(['n4', 'n5', 'n3'])
  expect(withSettings(lab, placed, { 'sites.west': 1 }).sites).toEqual({
    east: ['n4'],
    west: ['n5'],
  })
  const faulty = { ...placed, faults: [{ do: 'crash', node: 'n5', at: 1 }] }
  expect(() => withSettings(lab, faulty, { nodes: 4 })).toThrow('found "n5"')
})

test('a setting starts a site or an open loop', () => {
  expect(
    withSettings(lab, blank, { nodes: 5, 'sites.west': 1, 'load.perSecond': 9 }),
  ).toMatchObject({
    sites: { west: ['n5'] },
    links: [{ between: ['east', 'west'], delayMs: 80 }],
    load: expect.toSatisfy((load) => load.perSecond === 9 && !('thinkMs' in load)),
  })
})

test('a limit can follow the number of nodes, whichever of the two changes', () => {
  const declared = {
    ...lab,
    form: { settings: [{ name: 'copies', label: 'Copies', maxOf: (nodes) => nodes }] },
  }
  expect(() => withSettings(declared, blank, { copies: 4 })).toThrow('at most 3')
  expect(() => withSettings(declared, blank, { nodes: 1 })).toThrow('copies: expected at most 1')
})

test('values are lists and ranges, within a limit', () => {
  expect(parseValues('3, 5，7 xa')).toEqual(['3', '5', '7', 'xa'])
  expect(parseValues('0..0.3:0.1,1..2')).toEqual(['0', '0.1', '0.2', '0.3', '1', '2'])
  for (const bad of ['', '5..1', '1..2:0', '1..25'])
    expect(() => parseValues(bad)).toThrow('values')
  expect(() => variantsOf([1], 1, 51)).toThrow('at most 50')
})

test('a spread names its median run, and counts the runs without the figure', () => {
  const runs = [9, null, 1, 4].map((ms, seed) => ({ seed, metrics: { ms } }))
  expect(spreadOf(runs, 'ms')).toEqual({ min: 1, median: 4, max: 9, seed: 3, missing: 1 })
})
