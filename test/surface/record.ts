/** Adds new public names to the record. It records no break: only a person changes such a line. */
import { writeFileSync } from 'node:fs'
import { isRequirement, newlyRequired } from './required-members.ts'
import { gone, lacking, merged, recorded, recordFile, surface } from './surface.ts'

const [before, now] = [recorded(), surface()]
const breaks = [
  ...gone(before, now).map((line) => `gone: ${line}`),
  ...newlyRequired(before, now).map((member) => `newly required: ${member}`),
]
if (breaks.length > 0) {
  console.error(`Nothing was recorded, because these changes break programs:\n${breaks.join('\n')}`)
  process.exit(1)
}
const names = before.filter((line) => !isRequirement(line))
writeFileSync(recordFile, `${merged(names, now).join('\n')}\n`)
console.log(`Recorded ${lacking(now, before).length} new lines.`)
