/**
 * A transaction ID: the epoch of the leader that proposed it, and a counter within that epoch.
 *
 * ZooKeeper packs both into 64 bits. A JavaScript number is exact only up to 53 bits, so the two halves stay
 * apart. Each half has 32 bits.
 */
export interface Zxid {
  readonly epoch: number
  /** The first transaction of an epoch has 1. */
  readonly counter: number
}

/** The highest value of each half. */
export const halfMax: number = 2 ** 32 - 1

/** The zxid before the first transaction. No transaction has it. */
export const noZxid: Zxid = { epoch: 0, counter: 0 }

/** Below 0 if `a` comes before `b`, 0 if both are equal, and above 0 otherwise. */
export function compareZxids(a: Zxid, b: Zxid): number {
  return a.epoch - b.epoch || a.counter - b.counter
}
export function isSameZxid(a: Zxid, b: Zxid): boolean {
  return a.epoch === b.epoch && a.counter === b.counter
}

/** Whether a transaction can directly follow another one: the next of the same epoch, or the first of a later one. */
export function follows(zxid: Zxid, previous: Zxid): boolean {
  return zxid.epoch === previous.epoch
    ? zxid.counter === previous.counter + 1
    : zxid.epoch > previous.epoch && zxid.counter === 1
}

/** Formats a zxid: '3:7' is the seventh transaction of epoch 3. Use it as the key of a map. */
export function zxidText({ epoch, counter }: Zxid): string {
  return `${epoch}:${counter}`
}

/** Formats a zxid as ZooKeeper prints it: all 64 bits in hexadecimal digits, so 3:7 is '0x300000007'. */
export function zxidHex({ epoch, counter }: Zxid): string {
  return `0x${((BigInt(epoch) << 32n) | BigInt(counter)).toString(16)}`
}
