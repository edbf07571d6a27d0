/** The all-in-one tarball installs, imports and starts. `tarballs.test.ts` has its types, examples and single packages. */
import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { temporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { entryPointsOf, libraries } from '../../published.ts'
import { commandCases, ownNameCases } from './installed-cases.ts'
import { OutsideProject, packAllInOne } from '../outside-project.ts'

const directory = await temporaryDirectory('lockstep-tarball-')
const project = new OutsideProject(join(directory.path, 'all'))
const entryPoints = libraries.flatMap(entryPointsOf)

beforeAll(async () => project.installAllInOne(await packAllInOne(directory.path)), 1_200_000)

afterAll(() => directory.remove())

ownNameCases(project)
commandCases(project)

test.each([
  ['await import', '--input-type=module'],
  ['require', '--input-type=commonjs'],
  ['require', '--preserve-symlinks'],
])('each entry point has the same values by both names, with %s and %s', async (load, flag) => {
  const names = [...entryPoints, '@lockstep/patterns/creational/singleton']
  const code = `for (const name of process.argv.slice(1)) {
    const [own, subpath] = [${load}(name), ${load}(name.slice(1))]
    if (Object.keys({ ...own, ...subpath }).every((key) => own[key] === subpath[key])) console.log(name)
  }`
  const loaded = await project.run(process.execPath, flag, '-e', code, ...names)
  expect(loaded.split('\n')).toEqual(names)
})

test("a Java lesson's recording is read from the installed playground", async () => {
  const code = `const { readRecording } = await import('lockstep/dist/packages/playground/dist/traced/stored-recordings.js')
    console.log((await readRecording('pattern-state')).frames.length > 0)`
  expect(await project.run(process.execPath, '--input-type=module', '-e', code)).toBe('true')
})

test("the READMEs' links to the manual lead to installed files", () => {
  const readmes = globSync(join(project.path, 'node_modules/lockstep/dist/*/packages/*/README*.md'))
  const targets = readmes.flatMap((readme) =>
    Array.from(
      readFileSync(readme, 'utf8').matchAll(/\]\((\.\.\/\.\.\/[^)#]+\.md)/g),
      ([, link = '']) => join(dirname(readme), link),
    ),
  )
  expect(targets).not.toEqual([])
  expect(targets.filter((path) => !existsSync(path))).toEqual([])
})
