/**
 * `cluster`, `node` and `zookeeper` keep their disks at different depths of their directory. A restore into the
 * wrong one must not look like a first start, or the server would serve an empty store beside the restored data.
 */
import { readdir } from 'node:fs/promises'
import { UsageError } from './usage.ts'

/** Whether a directory holds a node's log. */
export async function hasDisk(directory: string): Promise<boolean> {
  const files = await readdir(directory).catch((): string[] => [])
  return files.some((name) => /^\d{10}\.log$/.test(name))
}

/** Throws a `UsageError` if `directory` has no disk, and one of the `others` does. */
export async function refuseMisplacedDisk(
  directory: string,
  others: readonly string[],
): Promise<void> {
  if (await hasDisk(directory)) return
  for (const other of others) {
    if (!(await hasDisk(other))) continue
    throw new UsageError(
      `There is a node's disk in ${other}, but this command reads ${directory}, and would start empty. 'snapshot restore' writes one node's disk with --id, and otherwise a folder for each node. To start empty, move that disk away.`,
    )
  }
}
