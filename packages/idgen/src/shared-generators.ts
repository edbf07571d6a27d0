/** Shorthand functions, each backed by a shared generator that is created on first use. */
import { warnOnce } from '@lockstep/process/internal'
import { Ulid } from './ulid/ulid.ts'
import { UuidV4 } from './uuid/v4.ts'
import { UuidV7 } from './uuid/v7.ts'

let randomUuids: UuidV4 | undefined
let orderedUuids: UuidV7 | undefined
let ulids: Ulid | undefined

/** A random UUID (version 4) of 36 characters. */
export function uuidv4(): string
export function uuidv4(options?: unknown, buffer?: unknown): string {
  warnOfUuidArguments('uuidv4', options, buffer)
  return (randomUuids ??= new UuidV4()).nextSync()
}

/** A UUID (version 7) of 36 characters. The ids of one thread are in order, as those of one `UuidV7`. */
export function uuidv7(): string
export function uuidv7(options?: unknown, buffer?: unknown): string {
  warnOfUuidArguments('uuidv7', options, buffer)
  return (orderedUuids ??= new UuidV7()).nextSync()
}

/** A ULID of 26 characters. The ids of one thread are in order, as those of one `Ulid`. */
export function ulid(): string
export function ulid(seedTime?: unknown, prng?: unknown): string {
  // These are the arguments of the package `ulid`. As the callback of `map`, this gets an index in second place.
  if (typeof seedTime === 'number' && typeof prng !== 'number')
    warnOfIgnored('ulid', 'the seed time', 'a clock')
  if (typeof prng === 'function') warnOfIgnored('ulid', 'the random source', 'randomness')
  return (ulids ??= new Ulid()).nextSync()
}

const generators = { uuidv4: 'UuidV4', uuidv7: 'UuidV7', ulid: 'Ulid' } as const

/** Warns of the arguments of the package `uuid`. Others are left alone, because a callback gets some. */
function warnOfUuidArguments(call: 'uuidv4' | 'uuidv7', options: unknown, buffer: unknown): void {
  if (buffer instanceof Uint8Array)
    warnOnce(`${call} fills no buffer: pass its result to uuidBytes`)
  if (typeof options !== 'object' || options === null || typeof buffer === 'number') return
  if (call === 'uuidv7' && 'msecs' in options) warnOfIgnored(call, 'the option msecs', 'a clock')
  for (const name of ['random', 'rng', 'seq'])
    if (name in options) warnOfIgnored(call, `the option ${name}`, 'randomness')
}

function warnOfIgnored(call: keyof typeof generators, ignored: string, remedy: string): void {
  warnOnce(`${ignored} has no effect in ${call}: create a ${generators[call]} with ${remedy}`)
}
