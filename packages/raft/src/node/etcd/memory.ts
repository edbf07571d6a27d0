import { totalmem } from 'node:os'
import { getHeapStatistics } from 'node:v8'
import { InvalidOptionError } from '@lockstep/process/async'

/** A full store takes about so many times its quota, with the log and the collector's slack. */
const memoryPerQuota = 1.5
const mebibyte = 1024 * 1024

/**
 * The store is in memory, so a quota beyond that would end in a crash of all members at the same write.
 *
 * @throws {InvalidOptionError} if the machine, the container or Node's heap cannot hold a full store.
 */
export function checkQuota(quotaBytes: number | undefined): void {
  if (quotaBytes === undefined || quotaBytes === Number.POSITIVE_INFINITY) return
  const needed = Math.ceil((memoryPerQuota * quotaBytes) / mebibyte)
  const refuse = (bytes: number, what: string, remedy: string): void => {
    const has = Math.floor(bytes / mebibyte)
    if (needed <= has) return
    throw new InvalidOptionError(
      `a quota of ${quotaBytes} bytes needs ${needed} MiB of memory, and ${what} has ${has} MiB: lower the quota${remedy}`,
    )
  }
  refuse(Math.min(totalmem(), process.constrainedMemory() || Infinity), 'this machine', '')
  const remedy = `, or set NODE_OPTIONS=--max-old-space-size=${2 * needed}`
  refuse(getHeapStatistics().heap_size_limit, "Node's heap", remedy)
}
