import type { NodeProgram } from '@lockstep/cluster'
import { programAt } from '@lockstep/grader/internal/modules'

export { importFile, isSource, programAt } from '@lockstep/grader/internal/modules'

/** The program that runs live nodes, by the name or the file of their lab. */
export function nodeProgram(lab: string): NodeProgram {
  const { file, nodeArgs } = programAt(new URL('./main.ts', import.meta.url))
  // The znode tree's heap is small, so less frequent GC costs little memory.
  if (lab === 'zk') nodeArgs.push('--heap-growing-percent=60')
  return { file, nodeArgs, args: [lab] }
}
