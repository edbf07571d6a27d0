import { type Acl, type AclEntry, allPermissions, type Quota } from '@lockstep/zab'
import { type Command, InvalidArgumentError } from 'commander'
import { integerBetween } from '../terminal/arguments.ts'
import { operate, type ZkOptions, zkCommand } from './connection.ts'

const limit = integerBetween(0, 2 ** 50)

interface QuotaOptions extends ZkOptions {
  readonly nodes?: number
  readonly bytes?: number
}

/** Shows and sets the ACLs and quotas of znodes. */
export function addAccess(zk: Command): void {
  zkCommand(zk, 'get-acl <path>', 'Prints the ACL of a znode.', 'get-acl /config').action(
    (path: string, options: ZkOptions) =>
      operate(
        options,
        (tree) => tree.getAcl(path),
        ({ acl }) => acl.map(aclEntryText),
      ),
  )
  zkCommand(
    zk,
    'set-acl <path>',
    'Replaces the ACL of a znode.',
    'set-acl /config world:anyone:r ip:127.0.0.1:cdrwa',
  )
    .argument(
      '<entry...>',
      'scheme:id:letters, with letters for create, delete, read, write and admin',
      aclEntries,
    )
    .action((path: string, acl: Acl, options: ZkOptions) =>
      operate(
        options,
        (tree) => tree.setAcl(path, acl),
        () => [`${path} has a new ACL`],
      ),
    )
  zkCommand(
    zk,
    'get-quota <path>',
    'Prints the quota of a znode, and its usage.',
    'get-quota /app',
  ).action((path: string, options: ZkOptions) =>
    operate(options, (tree) => tree.getQuota(path), quotaLines),
  )
  zkCommand(
    zk,
    'set-quota <path>',
    'Sets the quota of a subtree. Without limits the quota is removed.',
    'set-quota /app --nodes 1000',
  )
    .option('--nodes <number>', 'the maximum number of znodes', limit)
    .option('--bytes <number>', 'the maximum bytes of data', limit)
    .action((path: string, options: QuotaOptions) => {
      const { nodes: nodesMax = null, bytes: bytesMax = null } = options
      const limits = nodesMax === null && bytesMax === null ? null : { nodesMax, bytesMax }
      return operate(
        options,
        (tree) => tree.setQuota(path, limits),
        () => [`${path} has ${limits === null ? 'no' : 'a new'} quota`],
      )
    })
}

/** Collects the entries of an ACL, which are written as in the console of ZooKeeper. */
export function aclEntries(text: string, before: Acl = []): Acl {
  const [, scheme, id = '', letters = ''] =
    /^(world|digest|auth|ip):(.*):([cdrwa]*)$/.exec(text) ?? []
  if (scheme === undefined)
    throw new InvalidArgumentError('Write it as scheme:id:letters, such as world:anyone:r.')
  const permissions = allPermissions.filter((name) => letters.includes(name.charAt(0)))
  return [...before, { scheme: scheme as AclEntry['scheme'], id, permissions }]
}

function aclEntryText({ scheme, id, permissions }: AclEntry): string {
  return `${scheme}:${id}:${permissions.map((name) => name.charAt(0)).join('')}`
}

function quotaLines(quota: Quota | null): readonly string[] {
  if (quota === null) return ['the znode has no quota']
  const { nodes, nodesMax, bytes, bytesMax } = quota
  return [
    `nodes: ${nodes} of ${nodesMax ?? 'any number'}`,
    `bytes: ${bytes} of ${bytesMax ?? 'any number'}`,
  ]
}
