/**
 * A hash of a tree, by which replicas are compared. It covers every field of each znode and session. It is the
 * sum of their hashes, so it does not depend on the order in which a server got them.
 */
import { sha256 } from '@noble/hashes/sha2.js'
import { utf8ToBytes } from '@noble/hashes/utils.js'
import { isRecord } from '@lockstep/process/validation'
import type { Part } from './snapshot.ts'

/** How many bytes one step hashes, which takes a few milliseconds. */
const bytesPerStep = 128 * 1024

/** The hash of a tree. */
export interface TreeHash {
  /** 16 hexadecimal digits. */
  readonly hash: string
  readonly znodes: number
}

/** Hashes the parts of a snapshot in short steps. */
export function* hashSteps(parts: Iterable<Part>): Generator<void, TreeHash> {
  let [sum, znodes, bytes] = [0n, 0, 0]
  for (const part of parts) {
    if ('nodes' in part) znodes += part.nodes.length
    for (const pair of 'nodes' in part ? part.nodes : part.sessions) {
      const encoded = utf8ToBytes(canonical(pair))
      const { buffer, byteOffset } = sha256(encoded)
      sum += new DataView(buffer, byteOffset).getBigUint64(0)
      bytes += encoded.length
    }
    if (bytes < bytesPerStep) continue
    bytes = 0
    yield
  }
  return { hash: BigInt.asUintN(64, sum).toString(16).padStart(16, '0'), znodes }
}

/** Like JSON, with the fields in sorted order: a decoded record may have them in another one. */
function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical).join()}]`
  if (!isRecord(value)) return JSON.stringify(value)
  const names = Object.keys(value).filter((name) => value[name] !== undefined)
  return `{${names
    .toSorted()
    .map((name) => `${name}:${canonical(value[name])}`)
    .join()}}`
}
