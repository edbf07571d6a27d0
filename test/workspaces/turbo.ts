import { execFileSync } from 'node:child_process'
import { join } from 'node:path'

export const root: string = join(import.meta.dirname, '../..')

/** Runs turbo as our scripts do, and returns what it prints. */
export function turbo(args: readonly string[], env: NodeJS.ProcessEnv = process.env): string {
  return execFileSync(process.execPath, ['pack/turbo.js', ...args], {
    cwd: root,
    env,
    encoding: 'utf8',
    stdio: 'pipe',
    maxBuffer: Infinity,
  })
}
