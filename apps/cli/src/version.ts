import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'

/** What identifies a build beyond its version number. A package has it in `build.json`. */
export interface Build {
  /** The commit, with `-dirty` if files have changed. */
  readonly gitHead?: string | undefined
  /** Whether the code has changed since the release of its version. */
  readonly isAhead?: boolean
}

/** Git may have to read every file, and a build beside it slows that down. */
const gitMsMax = 60_000

/** What git prints in the root of a checkout; `undefined` elsewhere, or if it fails. */
function git(root: URL, ...args: readonly string[]): string | undefined {
  if (!existsSync(new URL('.git', root))) return undefined
  // Otherwise git would take `GIT_DIR`, or a repository further up.
  const all = ['--git-dir=.git', '--work-tree=.', ...args]
  const options = { cwd: root, encoding: 'utf8', timeout: gitMsMax } as const
  const { status, signal, stdout } = spawnSync('git', all, options)
  if (signal !== null)
    process.emitWarning(
      `'git ${args[0]}' did not finish, so the version may lack its commit or the word 'ahead'`,
      'LockstepWarning',
    )
  return status === 0 ? stdout.trim() : undefined
}

/** Without history, only the subject that `.ci/release` gives its commit shows a release. */
const isRelease = (subject: string): boolean => /^release: \d+\.\d+\.\d+$/.test(subject)

/** The commit and its subject, which `git archive` has written into an archive such as GitHub's ZIP. */
function archivedCommit(root: URL): readonly string[] {
  const file = new URL('pack/archived-commit.txt', root)
  const text = existsSync(file) ? readFileSync(file, 'utf8') : ''
  return /^([0-9a-f]{8})[0-9a-f]* (.*)/.exec(text)?.slice(1) ?? []
}

/** Whether any file differs from the commit that set the version. A clone need not have that commit's tag. */
function differsFromRelease(root: URL): boolean {
  const isShallow = git(root, 'rev-parse', '--is-shallow-repository') === 'true'
  if (isShallow && !isRelease(git(root, 'log', '-1', '--format=%s') ?? '')) return true
  const release = git(root, 'log', '-1', '--format=%H', '-G^  "version"', '--', 'package.json')
  return Boolean(release && git(root, 'diff', '--shortstat', release, '--'))
}

/** These also show in a copy of the files alone. */
function hasChangesets(root: URL): boolean {
  const folder = new URL('.changeset', root)
  return existsSync(folder) && readdirSync(folder).some((name) => name.endsWith('.md'))
}

/** The build of a checkout, by its root. */
export function buildAt(root: URL): Build {
  const [archived, subject] = archivedCommit(root)
  const isLaterArchive = subject !== undefined && !isRelease(subject)
  return {
    gitHead: git(root, 'describe', '--always', '--dirty', '--abbrev=8', '--exclude=*') ?? archived,
    isAhead: isLaterArchive || hasChangesets(root) || differsFromRelease(root),
  }
}

/** A version with its build metadata: `0.3.0+1a2b3c4d`, or `0.3.0+ahead.5e6f7a8b` after the release. */
export function versionText(version: string, { gitHead, isAhead = false }: Build): string {
  const metadata = [isAhead ? 'ahead' : [], gitHead ?? []].flat().join('.')
  return metadata === '' ? version : `${version}+${metadata}`
}

/** `npm pack --ignore-scripts` records none. */
function packedBuild(): Build {
  const file = new URL('../build.json', import.meta.url)
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Build) : {}
}

/** The version of this command. */
export function versionOf(isCheckout: boolean): string {
  const text = readFileSync(new URL('../package.json', import.meta.url), 'utf8')
  const { version } = JSON.parse(text) as { readonly version: string }
  return versionText(
    version,
    isCheckout ? buildAt(new URL('../../..', import.meta.url)) : packedBuild(),
  )
}
