import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { temporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, describe } from 'vitest'
import { published } from '../../published.ts'
import { oneLineCases } from '../one-line.ts'
import { OutsideProject, pack } from '../outside-project.ts'
import { installedRaceCase } from './installed-race.ts'

const directory = await temporaryDirectory('lockstep-install-')

afterAll(() => directory.remove())

// npm clones the repository, installs its tools and builds it, which takes minutes. It sees only what is committed.
describe('an install from a git URL', () => {
  const project = new OutsideProject(join(directory.path, 'git'))
  const url = `git+${pathToFileURL(join(import.meta.dirname, '../../..')).href}`
  beforeAll(() => project.installAllInOne(url), 900_000)
  oneLineCases(project)
  installedRaceCase(project)
})

describe('an install of each package from its own tarball', () => {
  const project = new OutsideProject(join(directory.path, 'single'))
  beforeAll(async () => {
    await pack(directory.path)
    await project.install(published)
  }, 600_000)
  oneLineCases(project)
})
