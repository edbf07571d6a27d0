import { createCipheriv } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Members } from './members.ts'

/** The system under test: three etcd- or ZooKeeper-compatible servers, with numbered keys. */
export interface Subject extends AsyncDisposable {
  readonly name: string
  readonly members: Members
  /** The number of keys at full size. */
  readonly keys: number
  readonly valueBytes: number
  /** How many writes are in flight while the store is filled. */
  readonly outstanding: number
  create(key: number): Promise<void>
  /** Writes the same value again. */
  rewrite(key: number): Promise<void>
  /** Lets the server drop the history up to now, if it keeps one. */
  compact(): Promise<void>
  /** Opens a session with a timeout of ten seconds, which owns one key. */
  openSession(name: string): Promise<Session>
  /** Watches a key, rewrites it, and waits for the event. */
  watchOnce(key: number): Promise<void>
  /** The leader and its term or epoch. */
  leadership(): Promise<{ readonly leader: number; readonly term: number }>
  /** Replaces a follower by one with an empty disk. */
  replace(member: number): Promise<void>
  /** Rejects unless a member has at least `keys` keys, and the right values in a sample of them. */
  verify(member: number, keys: number): Promise<void>
}

export interface Session {
  /** Whether the session still owns its key. */
  isAlive(): Promise<boolean>
  close(): Promise<void>
}

/** The value of a key: bytes that look random, and follow from its number. */
export function valueOf(key: number, bytes: number): Buffer {
  const start = Buffer.alloc(16)
  start.writeUInt32BE(key)
  return createCipheriv('aes-128-ctr', Buffer.alloc(16), start).update(Buffer.alloc(bytes))
}

/** A hundred keys from the first to the last. */
export function sampleOf(keys: number): readonly number[] {
  return Array.from({ length: 100 }, (_, at) => Math.floor((at * (keys - 1)) / 99))
}

/** Repeats an attempt until it succeeds, for at most twenty minutes, and while all members run. */
export async function eventually<Result>(
  members: Members,
  attempt: () => Promise<Result>,
): Promise<Result> {
  const deadline = performance.now() + 1_200_000
  for (;;) {
    try {
      return await attempt()
    } catch (error) {
      members.checkAlive()
      if (performance.now() > deadline) throw error
      await sleep(100)
    }
  }
}

/** Creates the first `keys` keys. */
export async function fill(subject: Subject, keys: number): Promise<void> {
  let next = 0
  const caller = async (): Promise<void> => {
    while (next < keys) await subject.create(next++)
  }
  await Promise.all(Array.from({ length: subject.outstanding }, caller))
}
