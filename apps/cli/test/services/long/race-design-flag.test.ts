/** Two of the cells, as a user searches them. `race-designs.test.ts` searches them all. */
import { hasMaven, hasServer, temporaryDirectory } from '@lockstep/servers'
import { afterAll, describe, expect, test } from 'vitest'
import { lockstep } from '../../command.ts'
import { cellNamed } from '../../race/real-verdicts.ts'

const directory = await temporaryDirectory('lockstep-designs-')
afterAll(() => directory.remove())

describe.skipIf(!hasMaven() || !hasServer('mariadb') || !hasServer('redis'))(
  'the search that --design names builds the Boot project, on MariaDB or MySQL',
  { timeout: 900_000 },
  () => {
    test.for([
      ['redis-lock, pause', 'expire'],
      ['unlock-before-commit, nothing', undefined],
    ])('and finds the recorded verdict of %s', async ([name, fault]) => {
      const { design, broken } = cellNamed(name)
      const options = { cwd: directory.path }
      const steps = await lockstep(
        ['race', '--example', design.name, '--design', design.name],
        options,
      )
      const search = /^ +npx lockstep (race .*)$/m.exec(steps.stdout)[1].split(' ')
      const { stdout, stderr } = await lockstep([...search, '--json'], options)
      expect(stderr).toContain('Building')
      expect(stderr + stdout).toContain(`broken rules: ${broken[0]}`)
      const { verdict, finding } = JSON.parse(stdout)
      expect([verdict, finding.fault]).toEqual(['violated', fault])
    })
  },
)
