/**
 * Installs the packages of `extras/package.json`, which `npm ci` leaves out, and links them into `node_modules`.
 *
 * They live in `node_modules/.extras`. So they find their peers in the main install, and `npm ci` removes them
 * together with their links. Each attempt has a folder of its own, and counts only once a link with the hash of the
 * lockfile points to it. Creating that link is atomic, so neither an interruption nor a second command needs a lock.
 */
import { spawn } from 'node:child_process'
import { createHash, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
} from 'node:fs'
import { rm } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { linkCommands, linkFolder, tryLinkFolder, unlink } from './links.ts'

const root = join(import.meta.dirname, '..')
const inputs: readonly string[] = ['package.json', 'package-lock.json', '.npmrc']

/** The names under which the extras are imported. */
export function extraPackages(): readonly string[] {
  const { dependencies } = JSON.parse(readFileSync(join(root, 'extras/package.json'), 'utf8')) as {
    readonly dependencies: object
  }
  return Object.keys(dependencies)
}

/** Makes the extras importable. Returns at once, and prints nothing, if they already are. */
export async function installExtras(): Promise<void> {
  const modules = join(root, 'node_modules')
  const hash = createHash('sha256')
  for (const name of inputs) hash.update(readFileSync(join(root, 'extras', name)))
  const installed = join(modules, '.extras', `lock-${hash.digest('hex').slice(0, 16)}`)
  if (!isComplete(installed)) await install(installed)
  for (const name of extraPackages()) {
    linkFolder(join(installed, 'node_modules', name), join(modules, name))
  }
  linkCommands(join(installed, 'node_modules/.bin'), join(modules, '.bin'))
}

interface LockedPackage {
  readonly optional?: boolean
  readonly os?: readonly string[]
  readonly cpu?: readonly string[]
}

/**
 * `npm install` in the checkout takes the links for strays, and removes the dependencies behind them too. And npm
 * succeeds although it could not download a tool's binary, because each platform's package is optional.
 */
function isComplete(installed: string): boolean {
  const lockfile = join(installed, 'package-lock.json')
  if (!existsSync(lockfile)) return false
  const { packages } = JSON.parse(readFileSync(lockfile, 'utf8')) as {
    readonly packages: Readonly<Record<string, LockedPackage>>
  }
  const exists = ([path]: readonly [string, unknown]): boolean => existsSync(join(installed, path))
  const all = Object.entries(packages)
  const binaries = all.filter(
    ([, { os, cpu }]) => os?.includes(process.platform) && cpu?.includes(process.arch),
  )
  // A tool may have one for each C library, of which npm takes one.
  const tools = Map.groupBy(binaries, ([path]) => dirname(path))
  return (
    all.every((one) => one[1].optional === true || exists(one)) &&
    tools.values().every((ofTool) => ofTool.some(exists))
  )
}

async function install(installed: string): Promise<void> {
  unlink(installed)
  console.error(
    'Installing the tools and libraries of extras/package.json, which npm ci leaves out.',
  )
  const store = join(installed, '..')
  const attempt = join(store, `${process.pid}-${randomBytes(3).toString('hex')}`)
  mkdirSync(attempt, { recursive: true })
  for (const name of inputs) copyFileSync(join(root, 'extras', name), join(attempt, name))
  // On Windows npm is a batch file, which needs a shell. Its output stays out of ours, which may be JSON.
  const npm = spawn('npm ci --prefer-offline --no-audit --no-fund --loglevel=error', {
    cwd: attempt,
    shell: true,
    stdio: ['ignore', process.stderr.fd, process.stderr.fd],
  })
  const [code] = await once(npm, 'exit')
  let isLinked = false
  try {
    if (code === 0 && isComplete(attempt)) isLinked = tryLinkFolder(attempt, installed)
    else if (code === 0) console.error("npm could not download a tool's binary for this machine.")
  } finally {
    if (!isLinked) await remove(attempt)
  }
  if (!existsSync(installed)) {
    throw new Error(
      'The extras could not be installed; the reason is above. They need npm and access to its registry. Run the command again to retry.',
    )
  }
  const inUse = [basename(installed), basename(realpathSync(installed))]
  for (const name of readdirSync(store)) {
    if (!inUse.includes(name) && !isInProgress(name)) await remove(join(store, name))
  }
}

/** Whether a folder is the attempt of another process that still runs. */
function isInProgress(name: string): boolean {
  const pid = Number.parseInt(name, 10)
  try {
    return pid > 0 && process.kill(pid, 0)
  } catch {
    return false
  }
}

/** Windows cannot remove a file that is in use. That costs only disk space, so the command goes on. */
async function remove(path: string): Promise<void> {
  try {
    await rm(path, { recursive: true, force: true, maxRetries: 3 })
  } catch (error) {
    console.error(`${path} is no longer needed, but could not be removed: ${String(error)}`)
  }
}
