import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TemporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { stepsOf } from '../../tutorial.ts'
import { follow, titleOf } from '../follow.ts'
import { copyOfRepository, environmentIn } from '../repository-copy.ts'

const page = join(import.meta.dirname, '../../../docs/guides/new-area.md')

const steps = stepsOf(readFileSync(page, 'utf8'))

describe('the tutorial for a new area', () => {
  let copy: TemporaryDirectory

  beforeAll(async () => {
    copy = await copyOfRepository()
  })

  afterAll(() => copy.remove())

  test.for(steps.map((step, index) => [index + 1, step.does, titleOf(step), step] as const))(
    'step %i: %s %s',
    { timeout: 300_000 },
    async ([, , , step], { signal }) => {
      const shell = { cwd: copy.path, env: environmentIn(copy.path) }
      expect(await follow(step, shell, signal)).toBeUndefined()
    },
  )
})
