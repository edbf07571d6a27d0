/** Reads and checks one file in a process of its own, so that its memory can be measured. Prints a `CheckMeasurement`. */
import { createReadStream } from 'node:fs'
import { judgeHistory, type ModelName, readHistory } from '@lockstep/check/files'
import { ownCpuUs } from '../processes.ts'

export interface CheckMeasurement {
  /** For transactions, the strongest level. */
  readonly verdict: string
  readonly milliseconds: number
  /** The portion of that time spent parsing. */
  readonly readingMilliseconds: number
  readonly peakMegabytes: number
}

const [path = '', model] = process.argv.slice(2)
const start = ownCpuUs()
const cpuMs = (): number => Math.round((ownCpuUs() - start) / 1000)
const file = await readHistory(createReadStream(path, 'utf8'))
const readingMilliseconds = cpuMs()
const { verdict, strongest = [] } = judgeHistory(file, model as ModelName)
const measured: CheckMeasurement = {
  verdict: strongest.join() || verdict.is,
  milliseconds: cpuMs(),
  readingMilliseconds,
  peakMegabytes: Math.round(process.resourceUsage().maxRSS / 1024),
}
process.stdout.write(JSON.stringify(measured))
