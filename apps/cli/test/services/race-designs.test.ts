/** A sample of the cells. `long/race-designs.test.ts` searches them all. */
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { hasServer, inDirectory, temporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, describe, test } from 'vitest'
import { lockstep } from '../command.ts'
import { compileDesigns, expectVerdict, hasJava } from './design-search.ts'
import { cellNamed } from '../race/real-verdicts.ts'

const classes = await temporaryDirectory('lockstep-designs-')
afterAll(() => classes.remove())

describe.skipIf(!hasJava || !hasServer('mariadb') || !hasServer('redis'))(
  'the designs on MariaDB or MySQL',
  { concurrent: true, timeout: 300_000 },
  () => {
    beforeAll(() => compileDesigns(classes.path))

    for (const name of ['unique-key, nothing', 'lua-broker, crash'])
      test(`${name} has its recorded verdict`, (context) =>
        expectVerdict(cellNamed(name), classes.path, context))

    test('the search that --design names shows how a lock in Redis expires', ({ expect }) =>
      inDirectory(async (cwd) => {
        const steps = await lockstep(['race', '--example', 'sale', '--design', 'redis-lock'], {
          cwd,
        })
        const path = join(cwd, 'sale/race.json')
        const file = JSON.parse(await readFile(path, 'utf8'))
        await writeFile(path, JSON.stringify({ ...file, settleMs: 300 }))
        const search = /^ +npx lockstep (race .*)$/m.exec(steps.stdout)[1].split(' ')
        const { stdout, stderr } = await lockstep([...search, '--json'], { cwd })
        expect(stdout, stderr).toContain(`violated: ${cellNamed('redis-lock, pause').broken[0]}`)
        expect(JSON.parse(stdout)).toMatchObject({
          verdict: 'violated',
          finding: { fault: 'expire' },
        })
      }))
  },
)
