/**
 * The file of a backup has one JSON document in each line: a header, the items, and a trailer.
 *
 * ```
 * {"type":"backup","version":1,"cluster":"raft","revision":7,"savedAt":"2026-01-31T12:00:00.000Z"}
 * {"type":"key","kv":{"key":"a","value":"1","createRevision":2,…}}
 * {"type":"lease","id":7,"ttlMs":60000}
 * {"type":"end","keys":1,"leases":1,"sha256":"…"}
 * ```
 *
 * The last line counts the items of each type, and has a hash of all lines before it. So truncation and
 * modification are detected.
 */
import { createHash } from 'node:crypto'
import { open } from 'node:fs/promises'
import { dirname } from 'node:path'
import { syncDirectory } from '@lockstep/host/wal'
import { removeFile, rename } from '@lockstep/process/internal/node'
import * as v from 'valibot'
import { BackupError } from './backup-error.ts'
import { linesOf } from './lines.ts'

interface Typed {
  readonly type: string
}

/** The first line of a backup. Its `type` says what was saved. */
export interface BackupHead extends Typed {
  readonly version: number
  readonly cluster: string
  readonly savedAt: string
}

/** The lines of one kind of backup. */
export interface BackupFormat<Head extends BackupHead, Item extends Typed> {
  readonly head: v.GenericSchema<unknown, Head>
  readonly item: v.GenericSchema<unknown, Item>
  readonly itemTypes: readonly Item['type'][]
}

/** How many items of each type there are, such as `keys` and `leases`. */
type Counts<Item extends Typed> = Record<`${Item['type']}s`, number>

/** A summary of a backup's content. */
export type BackupSummary<Head, Item extends Typed> = Omit<Head, 'type'> &
  Counts<Item> & { readonly bytes: number; readonly sha256: string }

/** The schemas of fields that all formats have. */
export const fields = {
  count: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
  positive: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
  savedAt: v.pipe(v.string(), v.isoTimestamp()),
}

/** The commands that read each kind of backup, by the type of its head. */
const readers: ReadonlyMap<unknown, string> = new Map([
  ['backup', 'kv'],
  ['tree-backup', 'zk'],
])

/** How many characters are written at a time. */
const chunkLength = 1 << 20

/**
 * Writes a header and its items into a file that only its owner can read, because it holds all of the
 * cluster's data. The file gets its name once it is complete and durable. If `lines` throws, no file stays.
 */
export async function writeBackup<Head extends BackupHead, Item extends Typed>(
  path: string,
  format: BackupFormat<Head, Item>,
  lines: AsyncIterable<Head | Item>,
): Promise<void> {
  const temporary = `${path}.${process.pid}.part`
  const file = await open(temporary, 'w', 0o600)
  try {
    const hash = createHash('sha256')
    const tally = new Tally(format.itemTypes)
    let chunk = ''
    for await (const line of lines) {
      const text = `${JSON.stringify(line)}\n`
      tally.add(line)
      hash.update(text)
      chunk += text
      if (chunk.length < chunkLength) continue
      await file.writeFile(chunk)
      chunk = ''
    }
    const end = { type: 'end', ...tally.counts, sha256: hash.digest('hex') }
    await file.writeFile(`${chunk}${JSON.stringify(end)}\n`)
    await file.sync()
    await file.close()
    await rename(temporary, path)
    await syncDirectory(dirname(path))
  } finally {
    await file.close()
    await removeFile(temporary)
  }
}

/**
 * Reads a backup, and validates each line and the checksum.
 *
 * @throws {BackupError} if the file is not a complete backup. `onItem` may have been called by then.
 */
export async function readBackup<Head extends BackupHead, Item extends Typed>(
  path: string,
  format: BackupFormat<Head, Item>,
  onItem: (item: Item, head: Head) => void = () => {},
): Promise<BackupSummary<Head, Item>> {
  const hash = createHash('sha256')
  const tally = new Tally(format.itemTypes)
  let head: Head | undefined
  let end: Readonly<Record<string, unknown>> | undefined
  let [number, bytes] = [0, 0]
  for await (const text of linesOf(path)) {
    const line = new Line(path, ++number, text)
    bytes += Buffer.byteLength(text)
    if (end !== undefined) throw line.misplaced()
    if (head === undefined) head = line.asHead(format.head)
    else if (line.data['type'] === 'end') end = line.data
    else {
      const item = line.as(format.item)
      tally.add(item)
      onItem(item, head)
    }
    if (end === undefined) hash.update(text)
  }
  if (head === undefined || end === undefined) {
    throw new BackupError(`${path} is not complete: its last line is missing.`)
  }
  const found = { ...tally.counts, sha256: hash.digest('hex') }
  if (Object.entries(found).some(([name, value]) => end[name] !== value)) {
    throw new BackupError(`${path} was changed: its content does not match its checksum.`)
  }
  const { type: _, ...rest } = head
  return { ...rest, ...found, bytes } as BackupSummary<Head, Item>
}

class Tally {
  readonly counts: Record<string, number>

  constructor(types: readonly string[]) {
    this.counts = Object.fromEntries(types.map((type) => [`${type}s`, 0]))
  }

  add({ type }: Typed): void {
    const count = this.counts[`${type}s`]
    if (count !== undefined) this.counts[`${type}s`] = count + 1
  }
}

class Line {
  readonly data: Readonly<Record<string, unknown>>
  readonly #path: string
  readonly #number: number

  constructor(path: string, number: number, text: string) {
    this.#path = path
    this.#number = number
    try {
      this.data = Object(JSON.parse(text)) as Record<string, unknown>
    } catch {
      throw new BackupError(`${path} is not a complete backup: line ${number} is not JSON.`)
    }
  }

  as<Value>(schema: v.GenericSchema<unknown, Value>, hint = ''): Value {
    const result = v.safeParse(schema, this.data, { abortEarly: true })
    if (result.success) return result.output
    const reason = result.issues[0].message.slice(0, 200)
    throw new BackupError(
      `${this.#path} is not a backup that this version can read: line ${this.#number}: ${reason}.${hint}`,
    )
  }

  asHead<Head>(schema: v.GenericSchema<unknown, Head>): Head {
    const reader = readers.get(this.data['type'])
    return this.as(schema, reader && ` It was saved by 'lockstep ${reader} snapshot save'.`)
  }

  misplaced(): BackupError {
    return new BackupError(`${this.#path} is damaged: line ${this.#number} is not in its place.`)
  }
}
