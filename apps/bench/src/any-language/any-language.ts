/** Measures the overhead of testing a node that runs in another process. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { testProgram } from '@lockstep/maelstrom'
import {
  gradeInThread,
  gradeProgram,
  javaFilesOf,
  loadChallenges,
  type Report,
} from '@lockstep/grader'
import { inDirectory } from '@lockstep/servers'
import { ownCpuUs } from '../processes.ts'

export interface RoutingRow {
  readonly offeredPerSecond: number
  readonly messages: number
  readonly messagesPerCpuSecond: number
}

export interface GradingRow {
  readonly challenge: string
  readonly answer: 'starter' | 'solution'
  readonly javaSeconds: number
  readonly typescriptSeconds: number
}

const hops = 30

/** The first load is about that of Gossip Glomers' largest test. */
export async function benchAnyLanguage(): Promise<readonly (RoutingRow | GradingRow)[]> {
  return [...(await benchRouting([3_000, 15_000, 30_000], 10_000)), ...(await benchGrading())]
}

/**
 * Five nodes relay messages, with 10 ms of latency. Only messages between nodes count, but the CPU time is
 * all that the runner spends, on the clients and the checker too. Under little load, it mostly goes to waking
 * up.
 */
export async function benchRouting(
  loadsPerSecond: readonly number[],
  timeLimitMs: number,
): Promise<readonly RoutingRow[]> {
  const node = join(import.meta.dirname, 'relay-node.ts')
  const rows: RoutingRow[] = []
  for (const offeredPerSecond of loadsPerSecond) {
    const began = ownCpuUs()
    const { figures } = await testProgram([process.execPath, node, String(hops)], {
      workload: 'echo',
      concurrency: 50,
      rate: offeredPerSecond / hops,
      latencyMs: 10,
      timeLimitMs,
    })
    const cpuUs = ownCpuUs() - began
    const messages = figures.serverMessages
    const messagesPerCpuSecond = Math.round((1e6 * messages) / cpuUs)
    rows.push({ offeredPerSecond, messages, messagesPerCpuSecond })
  }
  return rows
}

/**
 * The time from the start of grading to its report. In Java that includes `java Main.java`.
 *
 * @throws {Error} if a starter passes, or a solution does not.
 */
export async function benchGrading(ids?: readonly string[]): Promise<readonly GradingRow[]> {
  const rows: GradingRow[] = []
  await inDirectory(async (directory) => {
    const file = join(directory, 'Main.java')
    for (const challenge of await loadChallenges(undefined)) {
      const { id } = challenge
      const java = await javaFilesOf(challenge, 'en')
      if (java === undefined || ids?.includes(id) === false) continue
      for (const answer of ['starter', 'solution'] as const) {
        await writeFile(file, java[answer])
        const expected = answer === 'starter' ? 'unsafe' : 'passed'
        const request = { id, firstSeed: 1 }
        rows.push({
          challenge: id,
          answer,
          javaSeconds: await secondsOf(expected, () =>
            gradeProgram({ ...request, command: ['java', file] }),
          ),
          typescriptSeconds: await secondsOf(expected, () =>
            gradeInThread({ ...request, code: challenge[answer] }),
          ),
        })
      }
    }
  })
  return rows
}

async function secondsOf(
  expected: Report['result'],
  grade: () => Promise<Report>,
): Promise<number> {
  const began = performance.now()
  const { result } = await grade()
  if (result !== expected) throw new Error(`an answer was graded ${result}, not ${expected}`)
  return Math.round((performance.now() - began) / 100) / 10
}
