import { execFile } from 'node:child_process'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import { promisify } from 'node:util'
import { type PublishedPackage, published } from '../published.ts'

const root = join(import.meta.dirname, '../..')

/** Packs all published packages into a folder. They must have been built. */
export async function pack(folder: string): Promise<void> {
  const workspaces = published.map(({ name }) => `--workspace=${name}`)
  await outputOf(root, 'npm', ['pack', `--pack-destination=${folder}`, ...workspaces])
}

/** Where `pack` has put a package. */
export function tarballIn(folder: string, { name, version }: PublishedPackage): string {
  return join(folder, `${name.slice(1).replace('/', '-')}-${version}.tgz`)
}

/** The project of a stranger. It knows our packages only as tarballs, which lie beside its folder. */
export class OutsideProject {
  readonly path: string

  constructor(path: string) {
    this.path = path
  }

  /** Installs our packages, and `others` by name. */
  async install(
    ours: readonly PublishedPackage[],
    others: readonly string[] = [],
    flags: readonly string[] = [],
  ): Promise<void> {
    const tarballOf = (one: PublishedPackage): readonly [string, string] => [
      one.name,
      `file:${tarballIn(dirname(this.path), one)}`,
    ]
    const dependencies = Object.fromEntries([
      ...ours.map(tarballOf),
      ...others.map((name) => [name, '*'] as const),
    ])
    // npm also looks at the optional peers that it does not install. It must not ask a registry for ours.
    const overrides = Object.fromEntries(published.map(tarballOf))
    await this.write('package.json', JSON.stringify({ type: 'module', dependencies, overrides }))
    await this.write('package-lock.json', JSON.stringify(await lockOfOthers()))
    await this.run('npm', 'install', '--prefer-offline', '--no-audit', '--no-fund', ...flags)
  }

  /** Writes a file of the project, and returns its absolute path. */
  async write(name: string, text: string): Promise<string> {
    const path = join(this.path, name)
    await mkdir(dirname(path), { recursive: true })
    await writeFile(path, text)
    return path
  }

  /** Runs a command in the project, and returns what it printed. */
  run(command: string, ...args: readonly string[]): Promise<string> {
    return outputOf(this.path, command, args)
  }
}

/** What a command prints. If the command fails, the error holds that too. */
export async function outputOf(
  cwd: string,
  command: string,
  args: readonly string[],
): Promise<string> {
  const env = { ...process.env, NODE_OPTIONS: '', FORCE_COLOR: '0' }
  const { stdout } = await promisify(execFile)(command, args, { cwd, env }).catch(
    (cause: Error & { readonly stdout: string }) => {
      throw new Error(`${cause.message}\n${cause.stdout}`, { cause })
    },
  )
  return stdout.trim()
}

/** The foreign packages of our lockfile. With them, no release of somebody else can change a test. */
async function lockOfOthers(): Promise<object> {
  const { packages } = JSON.parse(await readFile(join(root, 'package-lock.json'), 'utf8')) as {
    readonly packages: Readonly<Record<string, object>>
  }
  const locked = Object.entries(packages).filter(([, entry]) => !('link' in entry))
  const hoisted = [root, ...published.map(({ folder }) => folder)].flatMap((folder) =>
    locked
      .map(([path, entry]) => [relative(folder, join(root, path)), entry] as const)
      .filter(([path]) => path.startsWith('node_modules/')),
  )
  return { lockfileVersion: 3, packages: { '': {}, ...Object.fromEntries(hoisted) } }
}
