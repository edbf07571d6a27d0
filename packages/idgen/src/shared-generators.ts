/** Shorthand functions, each backed by a shared generator that is created on first use. */
import { Ulid } from './ulid/ulid.ts'
import { UuidV4 } from './uuid/v4.ts'
import { UuidV7 } from './uuid/v7.ts'

let randomUuids: UuidV4 | undefined
let orderedUuids: UuidV7 | undefined
let ulids: Ulid | undefined

/** A random UUID (version 4) of 36 characters. */
export function uuidv4(): string {
  return (randomUuids ??= new UuidV4()).nextSync()
}

/** A UUID (version 7) of 36 characters. The ids of one thread are in order, as those of one `UuidV7`. */
export function uuidv7(): string {
  return (orderedUuids ??= new UuidV7()).nextSync()
}

/** A ULID of 26 characters. The ids of one thread are in order, as those of one `Ulid`. */
export function ulid(): string {
  return (ulids ??= new Ulid()).nextSync()
}
