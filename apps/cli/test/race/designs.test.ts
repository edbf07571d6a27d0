import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { settingsOf } from '@lockstep/race/internal'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { classOf, designs, situationsOf } from '../../src/race/designs/designs.ts'
import { inProcess } from '../in-process.ts'

const sources = join(import.meta.dirname, '../../../../packages/shop/java/designs')

const write = (directory, name, ...flags) =>
  inProcess('race', '--example', directory, '--design', name, ...flags)

test('the designs are the Java classes of the shop, and each fits into 100 columns', async () => {
  const names = await readdir(sources)
  expect(names.toSorted()).toEqual(designs.map((design) => `${classOf(design)}.java`).toSorted())
  for (const name of names)
    expect(await readFile(join(sources, name), 'utf8')).not.toMatch(/.{101}/)
})

test.for(designs)('the folder of $name has a valid race file for each situation', (design) =>
  inDirectory(async (directory) => {
    const { code, stdout } = await write(directory, design.name)
    expect(code).toBe(0)
    const names = await readdir(directory)
    expect(names).toContain(`${classOf(design)}.java`)
    const listed = Array.from(stdout.matchAll(/^ {2}([\w-]+)\.json /gm), ([, name]) => name)
    expect(listed).toEqual(situationsOf(design))
    const settingsIn = (name) => settingsOf(join(directory, `${name}.json`))
    for (const name of listed) await settingsIn(name)
    const textOf = (name) => readFile(join(directory, `${name}.json`), 'utf8')
    expect(await textOf('race')).toBe(await textOf(design.shown))
  }),
)

test('the next steps are in Chinese on request, and so is the search that they name', () =>
  inDirectory(async (directory) => {
    const { stdout } = await write(directory, 'redis-lock', '--lang', 'zh')
    expect(stdout).toMatch(/^ {2}crash\.json +服务崩溃$/m)
    expect(stdout).toMatch(/race\.json'? --lang zh$/m)
  }))

test('an unknown design writes nothing, and lists the names', () =>
  inDirectory(async (directory) => {
    const { code, stderr } = await write(join(directory, 'sale'), 'RedisLock')
    expect(code).toBe(2)
    for (const { name } of designs) expect(stderr).toContain(`\n  ${name}`)
    expect(await readdir(directory)).toEqual([])
  }))

test('a design overwrites no file', () =>
  inDirectory(async (directory) => {
    await writeFile(join(directory, 'race.json'), 'mine')
    expect(await write(directory, 'version')).toMatchObject({ code: 2, stdout: '' })
    expect(await readdir(directory)).toEqual(['race.json'])
  }))

test('a design needs a folder to be written to', async () => {
  expect(await inProcess('race', '--design', 'version')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('--example'),
  })
})
