import { describe, expect, test } from 'vitest'
import { ModuleReader } from '../../apps/site/src/declarations.ts'
import { exportsOf, lacking, merged, recorded, routesIn, surface } from './surface.ts'

test('no public name has disappeared', () => {
  const record = recorded()
  const kinds = new Set(record.map((line) => line.split(' ')[0]))
  expect([...kinds]).toEqual([
    'code',
    'command',
    'entry',
    'flag',
    'member',
    'route',
    'type',
    'value',
  ])
  expect(lacking(record, surface()), 'keep each old name as a deprecated alias').toEqual([])
})

describe('a planted mistake is found:', () => {
  const source = `
    interface Base { inherited: number }
    export interface Options extends Base { own?: string }
    export class Client { static make() {} get(): void {} #hidden = 1 }
    export interface Port { call(): void }
    export const Port = 1
    export type ErrorCode = 'full' | 'gone'
  `
  const surfaceOf = (text: string): readonly string[] =>
    exportsOf(new ModuleReader(() => text), 'p', 'a.ts')

  test.each([
    ['export class Client', 'class Client', 'value p Client'],
    [
      'class Client { static make() {} get(): void {} #hidden = 1 }',
      'interface Client {}',
      'value p Client',
    ],
    ['get()', 'fetch()', 'member p Client.get'],
    ['get()', 'private get()', 'member p Client.get'],
    ['call()', 'ring()', 'member p Port.call'],
    ['own?', 'mine?', 'member p Options.own'],
    [' extends Base', '', 'member p Options.inherited'],
    [" | 'gone'", '', "code p ErrorCode 'gone'"],
  ])('`%s` becomes `%s`', (before, after, gone) => {
    expect(lacking(surfaceOf(source), surfaceOf(source.replace(before, after)))).toContain(gone)
  })

  test('a route that only a comment still names', () => {
    const routing =
      "if (path === '/health') up()\nconst [, kind] = /^\\/v1\\/(a|b)\\/.+/.exec(path)"
    expect(routesIn(routing)).toEqual(['/health', '/v1/a', '/v1/b'])
    expect(routesIn(`// ${routing}`)).toEqual(['/v1/a', '/v1/b'])
  })
})

test('a new record keeps the names that are gone', () => {
  expect(merged(['b', 'gone'], ['a', 'b'])).toEqual(['a', 'b', 'gone'])
})
