import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { warnings } from '@lockstep/testing/warnings'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { DefaultBeanFactory } from '../../src/ioc/index.ts'
import { componentScan } from '../../src/node/index.ts'

let folder = ''

/** Writes a module. Its definitions come from this package, as in a program that installed it. */
function write(path: string, ...lines: readonly string[]): void {
  const ioc = pathToFileURL(join(import.meta.dirname, '../../src/ioc/index.ts')).href
  const text = [`import { beanMethod, component, factoryBean } from '${ioc}'`, ...lines].join('\n')
  writeFileSync(join(folder, path), text)
}

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-scan-'))
  mkdirSync(join(folder, 'deep/node_modules'), { recursive: true })
  write(
    'b.mjs',
    'class Second {}',
    'export const second = component(Second)',
    'export const other = 1',
  )
  write('a.mjs', 'class First {}', 'export const first = component(First)')
  write(
    'deep/c.mjs',
    'class Product {}',
    'class Maker { getObject() { return new Product() } }',
    'export const both = factoryBean(Product, Maker)',
    "export { first as again } from '../a.mjs'",
  )
  write('a.test.mjs', "throw new Error('a test must not be imported')")
  write('deep/node_modules/d.mjs', "throw new Error('a package must not be imported')")
  const decorators = pathToFileURL(join(import.meta.dirname, '../../src/decorators/index.ts')).href
  write(
    'deep/e.mjs',
    `import { Component } from '${decorators}'`,
    'export class Marked {}',
    'Component()(Marked)',
  )
  writeFileSync(join(folder, 'notes.txt'), 'not a module')
  symlinkSync(folder, join(folder, 'deep/loop'))
})
afterAll(() => rm(folder, { recursive: true, force: true }))

test('all definitions that the modules of a folder export are found once, in the order of the paths', async () => {
  const definitions = await componentScan(pathToFileURL(folder))
  expect(definitions.map(({ name }) => name)).toEqual([
    'first',
    'second',
    '&product',
    'product',
    'marked',
  ])
  const factory = new DefaultBeanFactory()
  factory.register(...definitions)
  await factory.makeSingletons()
  expect(factory.getBean('product')?.constructor.name).toBe('Product')
  const some = await componentScan(folder, { isComponent: (path) => path.endsWith('/b.mjs') })
  expect(some.map(({ name }) => name)).toEqual(['second'])
})

test('a folder that is not there, and a module that fails, are not hidden', async () => {
  await expect(componentScan(join(folder, 'nothing'))).rejects.toMatchObject({ code: 'ENOENT' })
  const all = componentScan(folder, { isComponent: (path) => path.endsWith('a.test.mjs') })
  await expect(all).rejects.toThrow('a test must not be imported')
})

test('a scan that finds nothing, as in a bundle, warns', async () => {
  const heard = warnings()
  expect(await componentScan(folder, { isComponent: () => false })).toEqual([])
  expect(heard).toEqual([expect.stringContaining('In a bundle')])
})

test('the main module may await a scan of its own folder', () => {
  const own = mkdtempSync(join(tmpdir(), 'lockstep-scan-'))
  onTestFinished(() => rm(own, { recursive: true }))
  const node = pathToFileURL(join(import.meta.dirname, '../../src/node/index.ts')).href
  const main = join(own, 'main.mjs')
  writeFileSync(
    main,
    `console.log(await (await import('${node}')).componentScan(import.meta.dirname))`,
  )
  const args = ['--conditions=@lockstep/source', '--no-warnings', main]
  expect(execFileSync(process.execPath, args, { encoding: 'utf8' })).toBe('[]\n')
})
