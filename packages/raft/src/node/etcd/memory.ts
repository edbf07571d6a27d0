import { totalmem } from 'node:os'
import { getHeapStatistics } from 'node:v8'
import { InvalidOptionError } from '@lockstep/process/async'

/**
 * A full store under writes uses up to the first multiple of its quota, also at a restart. A follower that gets
 * a snapshot holds its old store beside the new one, and may need the second.
 */
const memoryPerQuota = { running: 2, catchingUp: 3 }
const mebibyte = 1024 * 1024

/**
 * The store is in memory, so a quota beyond that would end in a crash of all members at the same write.
 *
 * @throws {InvalidOptionError} if the machine, the container or Node's heap cannot hold a full store.
 */
export function checkQuota(quotaBytes: number | undefined): void {
  const shortage = shortageOf(quotaBytes, memoryPerQuota.running)
  if (shortage !== undefined) throw new InvalidOptionError(shortage)
}

/** Why memory may not hold a full store, by default at its peak; `undefined` if it can. */
export function shortageOf(
  quotaBytes: number | undefined,
  perQuota: number = memoryPerQuota.catchingUp,
): string | undefined {
  if (quotaBytes === undefined || quotaBytes === Number.POSITIVE_INFINITY) return undefined
  const needed = Math.ceil((perQuota * quotaBytes) / mebibyte)
  const lackIn = (what: string, bytes: number, remedy: string): string | undefined => {
    const has = Math.floor(bytes / mebibyte)
    if (needed <= has) return undefined
    return `a quota of ${quotaBytes} bytes needs ${needed} MiB of memory, and ${what} has ${has} MiB: lower the quota${remedy}`
  }
  const remedy = `, or set NODE_OPTIONS=--max-old-space-size=${2 * needed}`
  return (
    lackIn('this machine', Math.min(totalmem(), process.constrainedMemory() || Infinity), '') ??
    lackIn("Node's heap", oldSpaceBytes(), remedy)
  )
}

/** V8's limit includes the nursery, which does not shrink with the flag. The last flag counts. */
function oldSpaceBytes(): number {
  const flags = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ')
  const chosen = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1]
  return Math.min(getHeapStatistics().heap_size_limit, Number(chosen) * mebibyte || Infinity)
}
