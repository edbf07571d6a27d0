import {
  type Acl,
  type CreateOptions,
  type Stat,
  type TreeClient,
  type TreeOutcome,
  type Zxid,
  zxidHex,
} from '@lockstep/zab'
import { type Command, Option } from 'commander'
import { integerBetween } from '../terminal/arguments.ts'
import { table } from '../terminal/output.ts'
import { aclEntries } from './access.ts'
import { operate, type ZkOptions, zkCommand } from './connection.ts'

const version = integerBetween(0, Number.MAX_SAFE_INTEGER)

interface CreateCommandOptions extends ZkOptions {
  readonly parents?: boolean
  readonly sequential?: boolean
  readonly container?: boolean
  readonly ttl?: number
  readonly acl?: Acl
}

interface VersionOptions extends ZkOptions {
  readonly if?: number
}

/** Reads and writes znodes. */
export function addOperations(zk: Command): void {
  zkCommand(zk, 'create <path> [data]', 'Creates a znode.', 'create /config hello')
    .option('--parents', 'create missing ancestors as empty, persistent znodes')
    .option('--sequential', 'append a sequence number that is unique among the siblings')
    .option('--container', 'delete the znode after its last child')
    .option('--ttl <ms>', 'delete the znode after this long without a change', version)
    .option(
      '--acl <entry>',
      'an ACL entry, such as auth::cdrwa; may be given more than once',
      aclEntries,
    )
    .action((path: string, data: string | undefined, options: CreateCommandOptions) =>
      operate(
        options,
        (tree) => tree.create(path, data, createOptionsOf(options)),
        (written) => [`created ${written.path}`],
      ),
    )
  versioned(zkCommand(zk, 'set <path> <data>', 'Writes the data of a znode.', 'set /config bye'))
    // A version makes this a compare-and-set.
    .action((path: string, data: string, options: VersionOptions) =>
      operate(
        options,
        (tree) => tree.set(path, data, options.if ?? null),
        ({ stat }) => [`${path} = ${data}, version ${stat?.version ?? 0}`],
      ),
    )
  versioned(zkCommand(zk, 'rm <path>', 'Deletes a znode.', 'rm /config'))
    .addOption(
      new Option('--recursive', 'delete its descendants too; this is not atomic').conflicts('if'),
    )
    .action((path: string, options: VersionOptions & { readonly recursive?: boolean }) =>
      options.recursive === true
        ? operate(
            options,
            (tree) => tree.deleteRecursive(path),
            (count) => [`deleted ${path}, ${count} in all`],
          )
        : operate(
            options,
            (tree) => tree.delete(path, options.if ?? null),
            () => [`deleted ${path}`],
          ),
    )
  addReads(zk)
}

function addReads(zk: Command): void {
  zkCommand(zk, 'get <path>', 'Prints the data of a znode.', 'get /config --latest')
    .option('--latest', 'a linearizable read instead of a local one')
    .action((path: string, options: ZkOptions & { readonly latest?: boolean }) =>
      operate(
        options,
        (tree) => (options.latest === true ? tree.getLatest(path) : tree.get(path)),
        ({ data, encoding }) => [encoding === 'base64' ? `(Base64) ${data}` : data],
      ),
    )
  zkCommand(zk, 'ls <path>', 'Prints the names of the children.', 'ls /').action(
    (path: string, options: ZkOptions) =>
      operate(
        options,
        (tree) => allChildren(tree, path),
        (names) => names,
      ),
  )
  zkCommand(zk, 'stat <path>', 'Prints the metadata (stat) of a znode.', 'stat /config').action(
    (path: string, options: ZkOptions) =>
      operate(
        options,
        (tree) => tree.exists(path),
        (stat) => (stat === null ? ['there is no such znode'] : statLines(stat)),
      ),
  )
  zkCommand(
    zk,
    'sync',
    'Waits until the connected server has caught up with the leader.',
    'sync',
  ).action((options: ZkOptions) =>
    operate(
      options,
      (tree) => tree.sync(),
      () => ['synchronized'],
    ),
  )
}

/** Reads page by page, because the names may not fit in one response. */
async function allChildren(
  tree: TreeClient,
  path: string,
): Promise<TreeOutcome<readonly string[]>> {
  const names: string[] = []
  for (;;) {
    const page = await tree.childrenPage(path, { after: names.at(-1) ?? '' })
    if (page.type !== 'ok') return page
    names.push(...page.value.names)
    if (!page.value.hasMore) return { ...page, value: names }
  }
}

function versioned(command: Command): Command {
  return command.option('--if <version>', 'only if the znode has this version', version)
}

function createOptionsOf({
  parents,
  sequential,
  container,
  ttl,
  acl,
}: CreateCommandOptions): CreateOptions {
  const mode = container === true ? 'container' : 'persistent'
  return {
    parents: parents === true,
    sequential: sequential === true,
    mode: ttl === undefined ? mode : { ttlMs: ttl },
    ...(acl && { acl }),
  }
}

function statLines(stat: Stat): readonly string[] {
  return table(
    Object.entries(stat).map(([name, value]) => [
      name,
      typeof value === 'object' && value !== null ? zxidHex(value as Zxid) : String(value),
    ]),
  )
}
