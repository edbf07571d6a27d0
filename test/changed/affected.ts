import { read } from '../sources.ts'

/** A package or an app, with the names of all packages that it or its tests depend on. */
export interface Workspace {
  readonly name: string
  readonly folder: string
  readonly dependencies: readonly string[]
}

/** The tests that a change can break. The repository's quick tests always run. */
export interface Affected {
  /** The folders of workspaces. */
  readonly folders: readonly string[]
  /** Whether `test/services` must run, which installs the packages and follows the manual. */
  readonly isRepository: boolean
}

/** Files that every test depends on. */
const shared =
  /^(package(-lock)?\.json|tsconfig\.base\.json|turbo\.json|vitest\.config\.ts|apps\/tsconfig[^/]*|test\/(config\/.*|flaws\/cases\.ts|(setup|collections|counter|solo-port)\.ts))$/

export function workspaces(): readonly Workspace[] {
  return read('{packages,apps}/*/package.json').map(({ path, source }) => {
    const { name, dependencies, peerDependencies, devDependencies } = JSON.parse(source)
    return {
      name,
      folder: path.replace('/package.json', ''),
      dependencies: Object.keys({ ...dependencies, ...peerDependencies, ...devDependencies }),
    }
  })
}

/** The workspaces that contain these files, and all that depend on them. */
export function affectedBy(files: readonly string[], all: readonly Workspace[]): Affected {
  const isShared = files.some((file) => shared.test(file))
  const holds = ({ folder }: Workspace, file: string): boolean => file.startsWith(`${folder}/`)
  const reached = new Set(all.filter((one) => isShared || files.some((file) => holds(one, file))))
  // A loop over a set also visits what is added during it.
  for (const { name } of reached) {
    for (const other of all) if (other.dependencies.includes(name)) reached.add(other)
  }
  return {
    folders: Array.from(reached, ({ folder }) => folder).toSorted(),
    isRepository: files.some(
      (file) => /\/(package\.json|README\.md)$/.test(file) || !all.some((one) => holds(one, file)),
    ),
  }
}
