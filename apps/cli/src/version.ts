import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'

/** The commit of a checkout, with `-dirty` if files have changed. An unpacked archive has none. */
export function commitAt(root: URL): string | undefined {
  if (!existsSync(new URL('.git', root))) return undefined
  // Otherwise git would take `GIT_DIR`, or a repository further up.
  const args = [
    '--git-dir=.git',
    '--work-tree=.',
    'describe',
    '--always',
    '--dirty',
    '--abbrev=8',
    '--exclude=*',
  ]
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8', timeout: 5000 })
  return status === 0 ? stdout.trim() : undefined
}

/** The version, with the commit as build metadata where it is known: `0.2.0+a68699f5`. */
export function versionOf(isCheckout: boolean): string {
  const manifest = readFileSync(new URL('../package.json', import.meta.url), 'utf8')
  const { version, gitHead } = JSON.parse(manifest) as {
    readonly version: string
    readonly gitHead?: string
  }
  const commit = isCheckout ? commitAt(new URL('../../..', import.meta.url)) : gitHead
  return commit === undefined ? version : `${version}+${commit}`
}
