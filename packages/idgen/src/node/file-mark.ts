import { type HighWaterMark, IdError, type LayoutHistory } from '@lockstep/idgen'
import { readIfExists, writeDurably } from './durable-file.ts'

/**
 * Keeps the mark of one worker in its own file: a line with the time, in milliseconds of Unix
 * time. The layouts are in a second file, whose name ends in `.layouts`, so that earlier releases can read the mark.
 *
 * A crash leaves either the old mark or the new one. Only one process may use the file at a time.
 *
 * The file must still be there after a restart. The file system of a container usually is not.
 */
export class FileMark implements HighWaterMark {
  readonly layouts: LayoutHistory = {
    list: async () => (await readIfExists(`${this.#path}.layouts`))?.match(/\S+/g) ?? [],
    add: async (layout) => {
      const known = await this.layouts.list()
      if (known.includes(layout)) return
      await writeDurably(`${this.#path}.layouts`, `${[...known, layout].join('\n')}\n`)
    },
  }
  readonly #path: string

  constructor(path: string) {
    this.#path = path
  }

  /** @throws {IdError} `unavailable` if the file exists but does not hold a mark. The message says how to fix it. */
  async load(): Promise<number | undefined> {
    const text = await readIfExists(this.#path)
    if (text === undefined) return undefined
    const markMs = Number(text)
    if (Number.isSafeInteger(markMs) && text === lineOf(markMs)) return markMs
    throw new IdError(
      'unavailable',
      `${this.#path} does not hold a mark: write one line with a time in milliseconds that is later than all ids of this worker`,
    )
  }

  async save(markMs: number): Promise<void> {
    await writeDurably(this.#path, lineOf(markMs))
  }
}

function lineOf(markMs: number): string {
  return `${markMs}\n`
}
