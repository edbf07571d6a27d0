/** The listings are recorded on H2, but a reader's database is MySQL, whose SQL and isolation level differ. */
import { execFile } from 'node:child_process'
import { delimiter } from 'node:path'
import { promisify } from 'node:util'
import { hasMaven, hasServer, startServer, temporaryDirectory } from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'
import { readRecording } from '../../../src/traced/stored-recordings.ts'
import { experiments } from '../../../tools/explanations/experiments.ts'
import { mainClassOf } from '../../../tools/recorder/commands.ts'
import { lessonOf } from '../../../tools/recorder/listing.ts'
import { compileListings } from '../compile-listings.ts'

const timeout = 600_000

async function listingsOf(id: string) {
  const [{ before, program }, recording] = [lessonOf(id), await readRecording(id)]
  const after = { java: program.java, output: recording.output }
  return before ? [{ java: before.java, output: recording.before?.output }, after] : [after]
}

/** Changes only the driver, the user and the URL. */
function onMysql(java: readonly string[], address: string): readonly string[] {
  const url = `"jdbc:mysql://${address}?user=root&createDatabaseIfNotExist=true"`
  const text = java
    .join('\n')
    .replace(/"org\.h2\.Driver", ("[^"]*"), ""/, '"com.mysql.cj.jdbc.Driver", $1, "root"')
    .replaceAll(/"jdbc:h2:[^"]*"/g, url)
  expect(text, 'a listing must name its database by a URL').toContain(url)
  return text.split('\n')
}

test.runIf(hasMaven() && hasServer('mariadb'))(
  'each listing with a database prints the same on MySQL or MariaDB as on H2',
  { timeout },
  async () => {
    const all = await Promise.all(experiments.map(({ id }) => listingsOf(id)))
    const listings = all.flat().filter(({ java }) => /jdbc|javax?\.sql|ibatis/.test(java.join()))
    expect(listings).not.toEqual([])
    const server = await startServer('mariadb')
    onTestFinished(() => server.stop())
    const folder = await temporaryDirectory('lockstep-listings-')
    onTestFinished(() => folder.remove())
    const { classes, jars } = await compileListings(
      folder.path,
      listings.map(({ java }, i) => onMysql(java, `${server.host}:${server.port}/listing${i}`)),
    )
    const options = ['-XX:TieredStopAtLevel=1', '-cp', [classes, ...jars].join(delimiter)]
    for (const { java, output } of listings) {
      const main = mainClassOf(java)
      const { stdout } = await promisify(execFile)('java', [...options, main], { timeout })
      expect.soft(stdout.trimEnd().split('\n'), main).toEqual(output)
    }
  },
)
