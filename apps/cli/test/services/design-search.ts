import { execFile } from 'node:child_process'
import { globSync } from 'node:fs'
import { cp, readFile, writeFile } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { type RaceFile, race, raceReport } from '@lockstep/race'
import { findProgram, inDirectory, isAvailable } from '@lockstep/servers'
import type { TestContext } from 'vitest'
import { classOf, type Situation } from '../../src/race/designs/designs.ts'
import { writeDesignFolder } from '../../src/race/designs/folder.ts'
import { findJdbcDriver } from '../../src/race/jdbc-driver.ts'
import type { Cell } from '../race/real-verdicts.ts'

/** A change to a design's source, and the rule that it breaks. */
interface Mistake {
  readonly right: string
  readonly wrong: string
  readonly broken: string
}

const java = join(import.meta.dirname, '../../../../packages/shop/java')
const driver = await findJdbcDriver()

export const hasJava: boolean = isAvailable(
  'java',
  findProgram('javac') !== undefined && driver !== undefined,
  'Install a JDK, 17 or later, and libmariadb-java.',
)

/** Compiles all designs and their support into a folder. A warning is an error. */
export async function compileDesigns(classes: string): Promise<void> {
  const flags = ['-J-XX:TieredStopAtLevel=1', '--release', '17', '-Xlint:all', '-Werror']
  const sources = globSync('**/*.java', { cwd: java })
  await promisify(execFile)('javac', [...flags, '-d', classes, ...sources], { cwd: java })
}

/** Searches with the cell's race file, and expects the recorded verdict. The replicas start from compiled classes. */
export function expectVerdict(cell: Cell, classes: string, context: TestContext): Promise<void> {
  const classPath = [classes, driver].join(delimiter)
  const start = `java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "${classPath}" Server ${classOf(cell.design)}`
  return inDirectory(async (directory) => {
    await writeDesignFolder(cell.design, directory)
    for (const rule of cell.broken.length > 0 ? cell.broken : [undefined])
      await expectSearch(cell.situation, rule, { directory, start }, context)
  })
}

/** Changes the design's source as a user would, and expects that the cell's search finds the rule broken. */
export function expectCaught(cell: Cell, mistake: Mistake, context: TestContext): Promise<void> {
  return inDirectory(async (directory) => {
    await writeDesignFolder(cell.design, directory)
    await cp(driver ?? '', join(directory, 'lib/driver.jar'))
    const path = join(directory, `${classOf(cell.design)}.java`)
    await writeFile(path, (await readFile(path, 'utf8')).replace(mistake.right, mistake.wrong))
    await expectSearch(cell.situation, mistake.broken, { directory }, context)
  })
}

/** Where a rule should break, the invariant is that rule alone, so that no other can stand in for it. */
async function expectSearch(
  situation: Situation,
  broken: string | undefined,
  fields: { readonly directory: string; readonly start?: string },
  { annotate, expect, signal }: TestContext,
): Promise<void> {
  const path = join(fields.directory, `${situation}.json`)
  const file: RaceFile = JSON.parse(await readFile(path, 'utf8'))
  const invariant =
    broken === undefined ? file.invariant : `${file.invariant} where name = '${broken}'`
  const result = await race(
    { ...file, ...fields, invariant, settleMs: 500 },
    { signal, replays: 2 },
  )
  const { schedules, faults, servers } = result.coverage
  await annotate(`${result.verdict} after ${schedules} schedules on ${servers.join(' and ')}`)
  expect(result.verdict, raceReport(result)).toBe(
    broken === undefined ? 'nothing-found' : 'violated',
  )
  if (broken !== undefined) return
  // A design without a TTL has nothing to expire. Every other fault must have struck.
  for (const [fault, count] of Object.entries(faults))
    if (fault !== 'expire') expect(count, fault).toBeGreaterThan(0)
}
