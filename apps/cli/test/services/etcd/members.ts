import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { findProgram, freePorts, isAvailable, temporaryDirectory } from '@lockstep/servers'
import { onTestFinished } from 'vitest'
import { type Started, startLockstep } from '../../command.ts'

/** How long a poll waits. */
export const patiently = { timeout: 90_000, interval: 200 }

export function hasEtcdctl(): boolean {
  return isAvailable(
    'etcdctl',
    findProgram('etcdctl') !== undefined,
    'On Debian, install etcd-client.',
  )
}

/** A directory that goes when the test has finished. */
export async function scratch(): Promise<string> {
  const directory = await temporaryDirectory('lockstep-etcd-')
  onTestFinished(() => directory.remove())
  return directory.path
}

/** Runs a program to its end, and returns all that it printed, after its exit code unless that is 0. */
export function run(file: string, args: readonly string[], input = ''): Promise<string> {
  return new Promise((resolve) => {
    const child = execFile(file, args, { maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
      resolve(error === null ? stdout : `failed with ${error.code}: ${stdout}${stderr}`),
    )
    onTestFinished(() => void child.kill('SIGKILL'))
    child.stdin?.on('error', () => {}).end(input)
  })
}

/** A process of `lockstep etcd`. */
export interface Member extends Started {
  readonly endpoint: string
  readonly peer: string
  /** Starts it again with the same flags. */
  readonly again: () => Promise<Member>
}

/** Starts the members of a cluster, which end with the test. Flags with a certificate make all URLs https. */
export async function startMembers(
  count: number,
  flags: readonly string[] = [],
): Promise<readonly Member[]> {
  const [directory, ports] = await Promise.all([scratch(), freePorts(2 * count)])
  const url = (at: number) =>
    `${flags.includes('--cert-file') ? 'https' : 'http'}://127.0.0.1:${ports[at]}`
  const names = Array.from({ length: count }, (_, at) => `n${at + 1}`)
  const cluster = names.map((name, at) => `${name}=${url(at)}`).join()
  const start = async (name: string, at: number): Promise<Member> => {
    const endpoint = url(count + at)
    const own = [
      '--name',
      name,
      '--data-dir',
      join(directory, name),
      '--listen-client-urls',
      endpoint,
      '--bootstrap-delay=0',
    ]
    const started = startLockstep(['etcd', ...own, '--initial-cluster', cluster, ...flags])
    onTestFinished(async () => {
      started.child.kill('SIGKILL')
      await started.finished
    })
    await started.line('serves etcd clients')
    return {
      ...started,
      endpoint,
      peer: `${name}=127.0.0.1:${ports[at]}`,
      again: () => start(name, at),
    }
  }
  return Promise.all(names.map(start))
}
