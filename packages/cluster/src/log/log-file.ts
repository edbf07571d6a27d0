import { createWriteStream, fstatSync, openSync, renameSync, type WriteStream } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { hasCode } from '@lockstep/host/internal'

/** The path of the log file in a node's directory. */
export function logFileOf(directory: string): string {
  return join(directory, 'node.log')
}

/**
 * Appends lines to a file without blocking. A full file is rotated to `NAME.1`, so a log takes at most twice
 * `bytesMax`. A write error is reported once and disables logging, but does not stop the node.
 */
export class LogFile {
  readonly #path: string
  readonly #bytesMax: number
  #stream: WriteStream | undefined
  #bytes = 0
  #isBroken = false

  constructor(path: string, bytesMax: number = 4 << 20) {
    this.#path = path
    this.#bytesMax = bytesMax
  }

  write(line: string): void {
    if (this.#isBroken) return
    try {
      this.#stream ??= this.#open()
      if (this.#bytes >= this.#bytesMax) this.#stream = this.#rotate(this.#stream)
    } catch (error) {
      this.#disable(error)
      return
    }
    const bytes = Buffer.from(`${line}\n`)
    this.#bytes += bytes.length
    this.#stream.write(bytes)
  }

  /** Resolves when every line is flushed to the operating system. */
  close(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#stream === undefined || this.#isBroken) resolve()
      else this.#stream.once('close', () => resolve()).end()
    })
  }

  #open(): WriteStream {
    const fd = openSync(this.#path, 'a')
    this.#bytes = fstatSync(fd).size
    const stream = createWriteStream(this.#path, { fd })
    stream.on('error', (error) => this.#disable(error))
    return stream
  }

  /** Renames a full file and opens the next one. */
  #rotate(full: WriteStream): WriteStream {
    full.end()
    renameSync(this.#path, `${this.#path}.1`)
    return this.#open()
  }

  #disable(error: unknown): void {
    if (this.#isBroken) return
    this.#isBroken = true
    process.stderr.write(
      `${this.#path} cannot be written, and gets no more lines: ${String(error)}\n`,
    )
  }
}

/**
 * The last lines of a log, oldest first. There are none if the file does not exist.
 *
 * @internal
 */
export async function lastLines(path: string, count: number): Promise<readonly string[]> {
  try {
    return (await readFile(path, 'utf8')).trimEnd().split('\n').slice(-count)
  } catch (error) {
    if (hasCode(error, 'ENOENT')) return []
    throw error
  }
}
