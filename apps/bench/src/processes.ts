import { readdirSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'

/** Linux counts processor time in ticks of a hundredth of a second. */
const tickUs = 10_000

/** Cumulative CPU time, in microseconds. */
export interface CpuTimes {
  /** The time of this process and the named ones. */
  readonly own: number
  /** The time of all processes of the machine. */
  readonly all: number
  readonly at: number
}

/** This process's CPU time in all threads, so that the garbage collector counts and other programs do not. */
export function ownCpuUs(): number {
  const { user, system } = process.cpuUsage()
  return user + system
}

/** Reads the processor time of the machine, of this process, and of some others. */
export function cpuTimesOf(pids: readonly number[]): CpuTimes {
  const own = pids.reduce((sum, pid) => sum + cpuTimeOfProcess(pid), ownCpuUs())
  return { own, all: cpuTimeOfMachine(), at: performance.now() * 1000 }
}

/** The processor time of this process, of the named ones and of their children, in microseconds. */
export function cpuTimeOfTrees(pids: readonly number[]): number {
  return pids.reduce((sum, pid) => sum + cpuTimeOfTree(pid), ownCpuUs())
}

function cpuTimeOfTree(pid: number): number {
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? []
    const own = cpuTimeOfProcess(pid, true)
    return children.reduce((sum, child) => sum + cpuTimeOfTree(Number(child)), own)
  } catch {
    // The process exited while it was being read.
    return 0
  }
}

/** The processor time of a JVM's JIT compilers, in microseconds. */
export function cpuTimeOfCompilers(pid: number): number {
  let sum = 0
  for (const thread of readdirSync(`/proc/${pid}/task`)) {
    const task = `${pid}/task/${thread}`
    try {
      if (/^C[12] Compiler/.test(readFileSync(`/proc/${task}/comm`, 'utf8')))
        sum += cpuTimeOfProcess(task)
    } catch {
      // The thread exited while it was being read.
    }
  }
  return sum
}

/** How many processors other processes used between two readings. */
export function foreignCores(before: CpuTimes, after: CpuTimes): number {
  const foreign = after.all - before.all - (after.own - before.own)
  const cores = foreign / (after.at - before.at)
  return Math.round(Math.min(availableParallelism(), Math.max(0, cores)) * 100) / 100
}

/** A process's resident memory on Linux: current, or the peak with `VmHWM`. */
export function residentMegabytes(pid: number, field: 'VmRSS' | 'VmHWM' = 'VmRSS'): number {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8')
  const [, kilobytes] = new RegExp(`${field}:\\s+(\\d+)`).exec(status) ?? []
  return Math.round(Number(kilobytes) / 1024)
}

/** A process's user and kernel time (proc(5), `stat` fields 14 and 15), and that of its exited children (16 and 17). */
function cpuTimeOfProcess(pid: number | string, withExitedChildren = false): number {
  const line = readFileSync(`/proc/${pid}/stat`, 'utf8')
  // The second field, the name, may hold spaces; it ends with the last bracket.
  const behindName = line.slice(line.lastIndexOf(')') + 2).split(' ')
  const ticks = behindName.slice(11, withExitedChildren ? 15 : 13)
  return ticks.reduce((sum, one) => sum + Number(one) * tickUs, 0)
}

/** The busy time of all processors: all of the first line, except idle time and waiting for a disk. */
function cpuTimeOfMachine(): number {
  const [first = ''] = readFileSync('/proc/stat', 'utf8').split('\n')
  const ticks = first.trim().split(/\s+/).slice(1, 9).map(Number)
  const [, , , idle = 0, ioWait = 0] = ticks
  return (ticks.reduce((sum, one) => sum + one, 0) - idle - ioWait) * tickUs
}
