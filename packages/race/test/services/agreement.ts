import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { temporaryDirectory } from '@lockstep/servers'
import { expect, onTestFinished } from 'vitest'
import { race } from '../../src/race.ts'
import { searchModel } from '../model/deployment.ts'
import { serviceWith } from '../model/habits.ts'
import { shopOf } from '../model/shops.ts'

/** Searches one service in the model and on real servers. With a `design` it is a shop, and otherwise one with habits. */
export async function expectAgreement(description, verdict) {
  const { design, ...rest } = description
  const service = design ? shopOf(design, rest) : serviceWith(rest)
  const folder = await temporaryDirectory('race-test-')
  onTestFinished(() => folder.remove())
  const schema = join(folder.path, 'schema.sql')
  await writeFile(schema, service.schema.join(';\n'))
  const real = await race({
    ...service.file,
    schema,
    directory: import.meta.dirname,
    start: `"${process.execPath}" modelled-service.ts`,
    env: { SERVICE: Buffer.from(JSON.stringify(description)).toString('base64') },
  })
  const summaryOf = ({ verdict: found, doubts, finding, coverage }) => ({
    verdict: found,
    doubts: doubts.map(({ code }) => code),
    finding: finding?.type,
    // The moment of a poll can give a schedule one more branch.
    schedules: service.start().timers.length === 0 && coverage.schedules,
  })
  expect(summaryOf(real)).toEqual({ ...summaryOf(await searchModel(service)), verdict })
}
