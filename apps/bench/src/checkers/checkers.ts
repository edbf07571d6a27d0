import { execFile } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { benchLinearizability } from '@lockstep/check/bench'
import { inDirectory } from '@lockstep/servers'
import { ownCpuUs } from '../processes.ts'
import type { CheckMeasurement } from './check-process.ts'
import { linesOf, type Subject, subjects } from './systems.ts'

/** One measured check. In-memory searches also report their steps, and files their parse time and memory. */
interface CheckerRow {
  readonly name: string
  readonly operations: number
  readonly verdict: string
  readonly milliseconds: number
  readonly operationsPerSecond: number
}

/** Measures the search for a linearization, and then each model from a file of each size, in CPU time. */
export async function benchCheckers(sizes: readonly number[]): Promise<readonly CheckerRow[]> {
  const rows: CheckerRow[] = benchLinearizability(() => Math.round(ownCpuUs() / 1000))
  await inDirectory(async (folder) => {
    for (const subject of subjects)
      for (const size of sizes)
        rows.push(await fromFile(subject, size, join(folder, 'history.edn')))
  })
  return rows
}

async function fromFile(subject: Subject, operations: number, path: string): Promise<CheckerRow> {
  await writeFile(path, inChunks(linesOf(subject, operations)))
  const script = fileURLToPath(new URL('./check-process.ts', import.meta.url))
  const args = ['--conditions=@lockstep/source', script, path, subject.model]
  const { stdout } = await promisify(execFile)(process.execPath, args)
  const measured = JSON.parse(stdout) as CheckMeasurement
  const operationsPerSecond = Math.round((operations * 1_000) / measured.milliseconds)
  return { name: `file: ${subject.name}`, operations, ...measured, operationsPerSecond }
}

function* inChunks(lines: Iterable<string>): Generator<string> {
  let chunk = ''
  for (const line of lines) {
    chunk += line
    if (chunk.length < 1 << 20) continue
    yield chunk
    chunk = ''
  }
  yield chunk
}
