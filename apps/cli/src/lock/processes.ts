import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'

/** A process of this machine. */
export interface ListedProcess {
  readonly pid: number
  readonly parent: number
  readonly group: number
}

/**
 * Lists the processes that still run. Zombies are left out: in a container without an init process they stay
 * for ever. The list is empty on a system that has neither `/proc` nor `ps`.
 */
export function runningProcesses(): readonly ListedProcess[] {
  return (existsSync('/proc/self/stat') ? linesOfProc() : linesOfPs())
    .map((line) => line.trim().split(/\s+/))
    .filter(([, state]) => state !== undefined && !state.startsWith('Z'))
    .map(([pid, , parent, group]) => ({
      pid: Number(pid),
      parent: Number(parent),
      group: Number(group),
    }))
}

function linesOfProc(): readonly string[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => {
      try {
        // The command name is in parentheses, and may contain any character.
        return readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/\(.*\)/s, '')
      } catch {
        return ''
      }
    })
}

function linesOfPs(): readonly string[] {
  const columns = ['pid=', 'stat=', 'ppid=', 'pgid='].flatMap((column) => ['-o', column])
  const { status, stdout } = spawnSync('ps', ['-A', ...columns], { encoding: 'utf8' })
  return status === 0 ? stdout.split('\n') : []
}
