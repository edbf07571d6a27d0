/** Each library alone, installed as its README says, with each package manager. */
import { basename, join } from 'node:path'
import { temporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { packLibraries, withDependencies } from '../../../pack/tarballs.ts'
import { textOf } from '../../deployment.ts'
import { examplesOf, libraries, packedBy, promisedBy, readPages } from '../../published.ts'
import { OutsideProject, outputOf } from '../outside-project.ts'

const directory = await temporaryDirectory('lockstep-libraries-')
const tools = new OutsideProject(join(directory.path, 'tools'))
const names = libraries.map(({ folder }) => basename(folder))
let tarballs = []

beforeAll(async () => {
  await tools.write('package.json', '{}')
  await tools.run('npm', 'install', '--global', 'pnpm@12.32.0', '@yarnpkg/cli-dist@4.19.0')
  tarballs = await packLibraries(names, join(directory.path, 'my tarballs'))
}, 1_200_000)

afterAll(() => directory.remove())

/** The settings that the manual gives for a package manager. */
function settingsIn(file: string): string {
  const [, text] = textOf('docs/start/installing.md').split(`\`${file}\`\n\n\`\`\`yaml\n`)
  return text.split('```')[0]
}

describe.for([
  { manager: 'npm', add: ['install', '--prefer-offline', '--no-audit', '--no-fund'] },
  { manager: 'pnpm', add: ['add', '--prefer-offline'], settings: 'pnpm-workspace.yaml' },
  { manager: 'yarn', add: ['add'], settings: '.yarnrc.yml' },
])('with $manager', ({ manager, add, settings }) => {
  test.for(libraries)('the examples of $name do what they say', async (one) => {
    const project = new OutsideProject(join(directory.path, manager, basename(one.folder)))
    await project.write('package.json', '{ "type": "module" }')
    if (settings) await project.write(settings, settingsIn(settings))
    const env = {
      ...tools.env,
      XDG_DATA_HOME: join(directory.path, 'data'),
      YARN_GLOBAL_FOLDER: join(directory.path, 'yarn-cache'),
      YARN_NPM_REGISTRY_SERVER: await tools.run('npm', 'config', 'get', 'registry'),
      YARN_ENABLE_TELEMETRY: '0',
    }
    const ours = withDependencies(packedBy(one)).map((name) => tarballs[names.indexOf(name)])
    const others = readPages(one).matchAll(/needs `npm install ([\w@/ -]+)`/g)
    const packages = [...ours, ...Array.from(others, ([, name]) => name)]
    await outputOf(project.path, manager, [...add, ...packages], env)

    const examples = examplesOf(one)
    for (const [place, code] of examples.entries()) {
      if (promisedBy(code).length === 0) continue
      // An example may need other files. Such a file has its name in its first line.
      for (const other of examples) {
        const [, name] = /^\/\/ ([\w-]+\.ts)\n/.exec(other) ?? []
        if (name !== undefined) await project.write(`${place}/${name}`, other)
      }
      const file = await project.write(`${place}/example.ts`, code)
      const printed = await outputOf(join(project.path, `${place}`), process.execPath, [file])
      expect(printed.split('\n')).toEqual(promisedBy(code))
    }
    expect.hasAssertions()
  })
})

test('the ids alone are three packages', async () => {
  const project = new OutsideProject(join(directory.path, 'ids'))
  await project.installNewest(
    ...withDependencies(['idgen']).map((name) => tarballs[names.indexOf(name)]),
  )
  const installed = (await project.run('npm', 'ls', '--all', '--parseable')).split('\n')
  expect(installed.map((path) => basename(path))).toEqual(['ids', 'drivers', 'idgen', 'process'])
})
