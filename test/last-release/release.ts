import { execFileSync, spawnSync } from 'node:child_process'
import { repository } from '../config/base.ts'

/** The last release. Change it after each release, and empty `expected-failures.ts`. */
export const release = { version: '0.6.0', commit: '3bf076ca' } as const

/** Whether the checkout's history has the release. That of a shallow clone does not. */
export function isInHistory(): boolean {
  const args = ['cat-file', '-e', `${release.commit}^{commit}`]
  return spawnSync('git', args, { cwd: repository }).status === 0
}

/** Writes all files of the release into a folder. */
export function extractRelease(folder: string): void {
  const input = execFileSync('git', ['archive', release.commit], {
    cwd: repository,
    maxBuffer: Infinity,
  })
  execFileSync('tar', ['-x', '-f', '-'], { cwd: folder, input })
}
