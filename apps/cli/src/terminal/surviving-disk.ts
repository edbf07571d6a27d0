import { join, resolve } from 'node:path'
import { isNodeName } from '@lockstep/cluster'
import type { NodeId } from '@lockstep/process'
import { type Command, Option } from 'commander'
import { hasDisk } from './misplaced-disk.ts'
import { UsageError } from './usage.ts'

/** The options of `recover`. */
export interface RecoverOptions {
  readonly cluster: string
  readonly dir?: string
  readonly acceptLoss?: boolean
}

/** Adds the options that name the disk of a survivor, in a cluster of a lab. */
export function withRecoverOptions(command: Command, lab: string): Command {
  const own = new Option('--dir <directory>', "the node's own directory, in a deployed cluster")
  return command
    .option('--cluster <directory>', "the directory of 'lockstep cluster'", `.lockstep/${lab}`)
    .addOption(own.conflicts('cluster'))
    .option('--accept-loss', 'do it; without this option the command only says what the disk holds')
}

/** A surviving node's data directory. */
export interface SurvivingDisk {
  readonly directory: string
  /** The directory that has the disks of all nodes; `undefined` if they are on other machines. */
  readonly cluster: string | undefined
}

/** Throws a `UsageError` if there is no log, because opening the directory would create one. */
export async function survivingDisk(id: NodeId, options: RecoverOptions): Promise<SurvivingDisk> {
  const path = resolve(options.dir ?? options.cluster)
  const cluster = options.dir === undefined ? path : undefined
  const directory = cluster === undefined ? path : join(cluster, id)
  const isNamed = cluster === undefined || isNodeName(id)
  if (isNamed && (await hasDisk(directory))) return { directory, cluster }
  const ofZooKeeper = join(path, 'lockstep')
  const hint = (await hasDisk(ofZooKeeper)) ? ` Give --dir ${ofZooKeeper}.` : ''
  throw new UsageError(`There is no disk of ${id} in ${path}.${hint}`)
}
