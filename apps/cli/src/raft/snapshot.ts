import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Command } from 'commander'
import { wholeNumber } from '../terminal/arguments.ts'
import { counted, document, say } from '../terminal/output.ts'
import { UsageError } from '../terminal/usage.ts'
import { type KvOptions, kvCommand, withStore } from './connection.ts'
import { BackupError, type BackupSummary, readBackup } from './snapshot/backup-file.ts'
import { restoreBackup } from './snapshot/restore.ts'
import { saveBackup, SaveError } from './snapshot/save.ts'

interface RestoreOptions {
  readonly directory: string
  readonly nodes: number
  readonly json?: boolean
}

/** Saves the store into a file, looks at such a file, and begins a new cluster with it. */
export function addSnapshot(kv: Command): void {
  const snapshot = kv
    .command('snapshot')
    .description('Backs up a running cluster, and restores a backup as a new cluster.')
  kvCommand(
    snapshot,
    'save <file>',
    'Saves all keys of one revision, and the leases. Other clients are not blocked.',
    'snapshot save monday.backup',
  ).action((file: string, options: KvOptions) => orSentence(() => save(file, options)))
  snapshot
    .command('status <file>')
    .description('Checks a backup, and shows what is in it.')
    .option('--json', 'print one JSON document')
    .addHelpText('after', '\nExample:\n  lockstep kv snapshot status monday.backup')
    .action((file: string, { json }: { readonly json?: boolean }) =>
      orSentence(async () => show(file, await readBackup(resolve(file)), json)),
    )
  snapshot
    .command('restore <file>')
    .description(
      'Creates the disks of a new cluster from a backup. Stop the old cluster first, or clients cannot tell which one is authoritative.',
    )
    .requiredOption('--directory <directory>', 'where the disks of the new cluster go')
    .option('--nodes <number>', 'how many nodes the new cluster has', wholeNumber(1, 9), 3)
    .option('--json', 'print one JSON document')
    .addHelpText(
      'after',
      '\nExample:\n  lockstep kv snapshot restore monday.backup --directory .lockstep/new\n  lockstep cluster raft --dir .lockstep/new',
    )
    .action((file: string, options: RestoreOptions) => orSentence(() => restore(file, options)))
}

async function save(file: string, options: KvOptions): Promise<void> {
  const path = resolve(file)
  if (existsSync(path)) {
    throw new UsageError(`${path} exists already. Choose another name, or remove the file.`)
  }
  await withStore(options, (store, { cluster }) => saveBackup(store, cluster, path))
  // What was written is read again, because a backup that nobody can read is none.
  show(file, await readBackup(path), options.json)
}

async function restore(file: string, options: RestoreOptions): Promise<void> {
  const { directory, nodes, json } = options
  const { backup, revision } = await restoreBackup(resolve(file), resolve(directory), nodes)
  if (json === true) return document({ directory: resolve(directory), nodes, revision, backup })
  say(`${counted(backup.keys, 'key')} and ${counted(backup.leases, 'lease')} are in ${directory}.`)
  say(`Revisions go on after ${revision}, so that watchers of the old cluster read the keys again.`)
  say(`Start the new cluster with: lockstep cluster raft --dir ${directory} --nodes ${nodes}`)
}

function show(file: string, summary: BackupSummary, json: boolean | undefined): void {
  if (json === true) return document(summary)
  const { cluster, revision, savedAt, keys, leases, bytes, version, sha256 } = summary
  say(`${file} is a whole backup of the cluster '${cluster}', made at ${savedAt}.`)
  say(`${counted(keys, 'key')} and ${counted(leases, 'lease')} at revision ${revision}`)
  say(`${counted(bytes, 'byte')} in format ${version}, SHA-256 ${sha256}`)
}

/** Turns what can go wrong with files into sentences. */
async function orSentence(work: () => Promise<void>): Promise<void> {
  try {
    await work()
  } catch (error) {
    const isKnown = error instanceof BackupError || error instanceof SaveError
    const isOfFile = error instanceof Error && 'syscall' in error && 'path' in error
    if (isKnown || isOfFile) throw new UsageError(error.message)
    throw error
  }
}
