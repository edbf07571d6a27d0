/** Each page of Start gives its result in an empty folder, from the packed tarball. */
import { mkdir } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import { hasMaven, hasServer, temporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, describe } from 'vitest'
import { packAllInOne } from '../outside-project.ts'
import { isGlobalInstall, startSteps, stepCases } from './start-pages.ts'

const directory = await temporaryDirectory('lockstep-start-')
const prefix = join(directory.path, 'global')
const env = {
  PATH: [join(prefix, 'bin'), process.env['PATH']].join(delimiter),
  npm_config_prefix: prefix,
  npm_config_global_prefix: prefix,
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
}

beforeAll(() => packAllInOne(directory.path).then(() => undefined), 600_000)

afterAll(() => directory.remove())

/** A test for each step of a page, in a folder of its own. */
function pageCases(name: string, installs: boolean): void {
  const cwd = join(directory.path, name)
  const steps = startSteps(name, directory.path)
  beforeAll(() => mkdir(cwd, { recursive: true }))
  stepCases(installs ? steps : steps.filter((step) => !isGlobalInstall(step)), cwd, env)
}

// The first page of a group installs the command for the later ones. A Chinese page with the output of its twin is left out.
describe.each([
  ['start/first-lesson.md', true],
  ['start/first-experiment.md', false],
  ['start/first-service.md', false],
])('%s', (name, installs) => {
  pageCases(name, installs)
})

describe.runIf(hasServer('mariadb') && hasMaven()).each([
  ['start/first-race.md', true],
  ['zh/first-race.md', false],
])('%s with MariaDB', (name, installs) => {
  pageCases(name, installs)
})
