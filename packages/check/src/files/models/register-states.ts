/**
 * The states of many registers, as trees that share what did not change. The search keeps a state for each of its
 * steps, so a copy of all registers each time would take quadratic time and memory.
 */
import { hashText, mix } from '../../hash.ts'
import type { Model } from '../../model.ts'
import type { KeyContent } from '../../models/several-keys.ts'

/** `undefined` stands for the initial value, and for a subtree of such values. */
type Tree = string | undefined | readonly Tree[]

export interface Contents {
  readonly tree: Tree
  readonly hash: number
}

/** A successful transaction's reads (`holds`), and any transaction's writes. */
interface Access {
  readonly holds: readonly KeyContent[]
  readonly writes: readonly KeyContent[]
}

/** A node has this many children, chosen by this many bits of a register's number. */
const [width, bits] = [8, 3]

/** The part of a model that keeps the registers which these transactions write. */
export function registerStates(
  all: readonly Access[],
): Pick<Model<Access, unknown, Contents>, 'init' | 'step' | 'equal' | 'hash'> {
  const numbers = new Map<string, number>()
  for (const { writes } of all)
    for (const { key } of writes) numbers.set(key, numbers.get(key) ?? numbers.size)
  const top = bits * Math.floor(Math.log2(Math.max(1, numbers.size)) / bits)
  const contentOf = (tree: Tree, key: string): string | null => {
    const number = numbers.get(key)
    let node = number === undefined ? undefined : tree
    for (let shift = top; typeof node === 'object'; shift -= bits)
      node = node[(number! >> shift) % width]
    return node ?? null
  }
  return {
    init: { tree: undefined, hash: 0 },
    step(state, { holds, writes }) {
      if (holds.some(({ key, value }) => contentOf(state.tree, key) !== value)) return undefined
      let { tree, hash } = state
      for (const { key, value } of writes) {
        const number = numbers.get(key)!
        hash ^= hashOf(number, contentOf(tree, key)) ^ hashOf(number, value)
        tree = withValue(tree, number, top, value ?? undefined)
      }
      return { tree, hash }
    },
    equal: (a, b) => a.hash === b.hash && isSame(a.tree, b.tree),
    hash: ({ hash }) => hash,
  }
}

function hashOf(number: number, value: string | null): number {
  return value === null ? 0 : mix(hashText(value) + mix(number + 1))
}

function withValue(node: Tree, number: number, shift: number, value: string | undefined): Tree {
  if (shift < 0) return value
  const children = typeof node === 'object' ? [...node] : []
  const index = (number >> shift) % width
  children[index] = withValue(children[index], number, shift - bits, value)
  return children
}

function isSame(a: Tree, b: Tree): boolean {
  if (a === b) return true
  if (typeof a === 'string' || typeof b === 'string') return false
  for (let index = 0; index < width; index++) if (!isSame(a?.[index], b?.[index])) return false
  return true
}
