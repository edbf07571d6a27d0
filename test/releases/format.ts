import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

/** A version of Lockstep: a release that was unpacked, or this checkout. */
export interface Version {
  /** The root of its repository. */
  readonly root: string
  /** Imports one of its entry points, or a file. The type is that of today's module. */
  load<Module>(specifier: string): Promise<Module>
}

/** Something that Lockstep stores. The same code runs with a release and with this checkout. */
export interface Format {
  readonly name: string
  /** A path in the repository that only the versions with this format have. */
  readonly needs: string
  /** Stores an example in an empty directory. */
  write(version: Version, directory: string): Promise<void>
  /** Opens the example, goes on with it, and returns all that it found, as plain data. */
  read(version: Version, directory: string): Promise<unknown>
}

/** Whether a version has a path. */
export function has({ root }: Version, path: string): boolean {
  return existsSync(join(root, path))
}

/** Waits for the first value that is not `undefined`, for about half a minute at most. */
export async function eventually<Value>(
  what: string,
  look: () => Value | undefined | Promise<Value | undefined>,
): Promise<Value> {
  for (let attempt = 0; attempt < 3000; attempt++) {
    const value = await look()
    if (value !== undefined) return value
    await sleep(10)
  }
  throw new Error(`waited in vain for ${what}`)
}

const leftOpen: object[] = []

/** Keeps the files of work that was cut off open until the process ends. Node throws if it collects an open file. */
export function leaveOpen(owner: object): void {
  leftOpen.push(owner)
}

/** The value of an outcome that must have succeeded. */
export function valueOf<Value>(
  outcome: { readonly type: 'ok'; readonly value: Value } | { readonly type: 'failed' | 'unknown' },
): Value {
  if (outcome.type !== 'ok') throw new Error(`a call did not succeed: ${JSON.stringify(outcome)}`)
  return outcome.value
}

/** A value as JSON has it, with big integers as text. */
export function asJson(value: unknown): unknown {
  return JSON.parse(
    JSON.stringify(value, (_, one: unknown) => (typeof one === 'bigint' ? String(one) : one)),
  )
}
