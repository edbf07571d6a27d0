import { readdir, readFile, rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { lockDirectory } from '@lockstep/host'
import type { NodeId } from '@lockstep/process'
import * as v from 'valibot'

const schema = v.strictObject({
  v: v.literal(1),
  founders: v.number(),
  nodes: v.array(v.strictObject({ id: v.string(), joins: v.boolean() })),
})

/** The nodes of a cluster after some have joined or left. The roster outlives the processes. */
export interface Roster {
  readonly v: 1
  /** How many nodes founded it. */
  readonly founders: number
  /**
   * `joins` is true for a node that came later. A founder starts with the configuration of the
   * founders.
   */
  readonly nodes: readonly { readonly id: NodeId; readonly joins: boolean }[]
}

const nameOf = (directory: string): string => join(directory, 'roster.json')

/**
 * Leaves only one node in the cluster of a directory, from the next start on. The folders of the
 * other nodes get names that no node has. Returns these names.
 *
 * @throws {HostError} `directory-locked` if the cluster runs.
 * @internal
 */
export async function keepOnly(directory: string, id: NodeId): Promise<readonly string[]> {
  const lock = await lockDirectory(directory)
  try {
    const aside = await setOthersAside(directory, id)
    await writeRoster(directory, { v: 1, founders: 1, nodes: [{ id, joins: true }] })
    return aside
  } finally {
    await lock.release()
  }
}

/**
 * Gives the folders of all other nodes names that no node has, and returns these. Lock the directory first.
 *
 * @internal
 */
export async function setOthersAside(directory: string, id: NodeId): Promise<readonly string[]> {
  const folders = await readdir(directory, { withFileTypes: true })
  const others = folders.filter(
    (one) => one.isDirectory() && isNodeName(one.name) && one.name !== id,
  )
  const aside: string[] = []
  for (const { name } of others) {
    const to = `${name}.${Date.now()}.old`
    await rename(join(directory, name), join(directory, to))
    aside.push(to)
  }
  return aside
}

/** A name that can be a folder on every system. */
export function isNodeName(name: string): boolean {
  return /^[a-z][a-z0-9-]{0,31}$/.test(name)
}

/** Replaces the whole roster at once, so that a reader never sees half of it. */
export async function writeRoster(directory: string, roster: Roster): Promise<void> {
  const aside = `${nameOf(directory)}.${process.pid}.new`
  await writeFile(aside, `${JSON.stringify(roster, null, 2)}\n`)
  await rename(aside, nameOf(directory))
}

/**
 * The roster of a directory, or `undefined` if no node ever joined or left. Throws if it is
 * damaged.
 */
export async function readRoster(directory: string): Promise<Roster | undefined> {
  let text: string
  try {
    text = await readFile(nameOf(directory), 'utf8')
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined
    throw error
  }
  const damaged = `${nameOf(directory)} is damaged. Write into it which nodes there are, or choose another directory.`
  try {
    const result = v.safeParse(schema, JSON.parse(text))
    if (result.success) return result.output
  } catch {
    throw new Error(damaged)
  }
  throw new Error(damaged)
}
