import { execFile } from 'node:child_process'
import { globSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { type RaceFile, race, raceReport } from '@lockstep/race'
import { findProgram, inDirectory, isAvailable } from '@lockstep/servers'
import type { TestContext } from 'vitest'
import { classOf } from '../../src/race/designs/designs.ts'
import { writeDesignFolder } from '../../src/race/designs/folder.ts'
import { findJdbcDriver } from '../../src/race/jdbc-driver.ts'
import type { Cell } from '../race/real-verdicts.ts'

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

/**
 * Searches with the cell's race file, as `--design` writes it, and expects the recorded verdict. The replicas start from
 * compiled classes. Where a rule should break, the invariant is that rule alone, so that no other can stand in for it.
 */
export function expectVerdict(
  { design, situation, broken }: Cell,
  classes: string,
  { annotate, expect, signal }: TestContext,
): Promise<void> {
  return inDirectory(async (directory) => {
    await writeDesignFolder(design, directory)
    const file: RaceFile = JSON.parse(await readFile(join(directory, `${situation}.json`), 'utf8'))
    const classPath = [classes, driver].join(delimiter)
    const result = await race(
      {
        ...file,
        directory,
        start: `java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "${classPath}" Server ${classOf(design)}`,
        settleMs: 500,
        ...(broken !== undefined && { invariant: `${file.invariant} where name = '${broken}'` }),
      },
      { signal, replays: 2 },
    )
    const { schedules, faults, servers } = result.coverage
    await annotate(`${result.verdict} after ${schedules} schedules on ${servers.join(' and ')}`)
    expect(result.verdict, raceReport(result)).toBe(
      broken === undefined ? 'nothing-found' : 'violated',
    )
    // A design without a TTL has nothing to expire. Every other fault must have struck.
    for (const [fault, count] of Object.entries(faults))
      if (broken === undefined && fault !== 'expire') expect(count, fault).toBeGreaterThan(0)
  })
}
