/** Adds new public names to the record. It removes none: only a person deletes a line. */
import { writeFileSync } from 'node:fs'
import { lacking, merged, recorded, recordFile, surface } from './surface.ts'

const [before, now] = [recorded(), surface()]
writeFileSync(recordFile, `${merged(before, now).join('\n')}\n`)
console.log(`Recorded ${lacking(now, before).length} new names.`)
const gone = lacking(before, now)
if (gone.length > 0) {
  console.error(`These names are gone, and stay in the record. Restore them:\n${gone.join('\n')}`)
  process.exitCode = 1
}
