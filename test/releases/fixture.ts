import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'

/** The files of an example, and what the release found when it opened them. */
interface Packed {
  /** The bytes of each file in base64, by its path. */
  readonly files: Readonly<Record<string, string>>
  readonly found: unknown
}

/** The fixture of a format in a release. */
export function fixturePath(release: string, format: string): string {
  return join(import.meta.dirname, 'fixtures', release, `${format}.json.br`)
}

/** The files below a directory. Its lock is no regular file, and stays behind. */
export async function filesIn(directory: string): Promise<Packed['files']> {
  const files: Record<string, string> = {}
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name)
    if (entry.isFile()) files[relative(directory, path)] = await readFile(path, 'base64')
  }
  return files
}

/** Writes files below a directory. */
export async function putFiles(files: Packed['files'], directory: string): Promise<void> {
  for (const [name, bytes] of Object.entries(files)) {
    await mkdir(dirname(join(directory, name)), { recursive: true })
    await writeFile(join(directory, name), bytes, 'base64')
  }
}

export async function writeFixture(path: string, packed: Packed): Promise<void> {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 }
  await mkdir(dirname(path), { recursive: true })
  await writeFile(path, brotliCompressSync(JSON.stringify(packed), { params }))
}

export async function readFixture(path: string): Promise<Packed> {
  return JSON.parse(brotliDecompressSync(await readFile(path)).toString()) as Packed
}
