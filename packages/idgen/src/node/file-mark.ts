import { type HighWaterMark, IdError, type LayoutHistory } from '@lockstep/idgen'
import { readIfThere, writeDurably } from './durable-file.ts'

const layoutStart = 'layout '

/**
 * Keeps the mark of one worker in its own file: a line with the time, in milliseconds of Unix
 * time, and a line for each layout.
 *
 * A crash leaves either the old mark or the new one. Only one process may use the file at a time.
 *
 * The file must still be there after a restart. The file system of a container usually is not.
 */
export class FileMark implements HighWaterMark {
  readonly layouts: LayoutHistory = {
    list: async () => (await this.#read()).layouts,
    add: async (layout) => {
      const { rest, layouts } = await this.#read()
      if (!layouts.includes(layout)) await this.#write(rest, [...layouts, layout])
    },
  }
  readonly #path: string

  constructor(path: string) {
    this.#path = path
  }

  /**
   * @throws {IdError} `unavailable` if the file exists but does not hold a mark. The text says how
   * to fix it.
   */
  async load(): Promise<number | undefined> {
    const { rest, layouts } = await this.#read()
    // The first layout is saved before the first time.
    if (rest === undefined || (rest === '' && layouts.length > 0)) return undefined
    const markMs = Number(rest)
    if (Number.isSafeInteger(markMs) && rest === lineOf(markMs)) return markMs
    throw new IdError(
      'unavailable',
      `${this.#path} does not hold a mark: write one line with a time in milliseconds that is later than all ids of this worker`,
    )
  }

  async save(markMs: number): Promise<void> {
    await this.#write(lineOf(markMs), (await this.#read()).layouts)
  }

  /** `rest` is the text without the layouts, or `undefined` if there is no file. */
  async #read(): Promise<{ rest: string | undefined; layouts: readonly string[] }> {
    const lines = (await readIfThere(this.#path))?.split(/(?<=\n)/)
    const isLayout = (line: string): boolean => line.startsWith(layoutStart)
    return {
      rest: lines?.filter((line) => !isLayout(line)).join(''),
      layouts: lines?.filter(isLayout).map((line) => line.slice(layoutStart.length).trim()) ?? [],
    }
  }

  #write(rest: string | undefined, layouts: readonly string[]): Promise<void> {
    const lines = layouts.map((layout) => `${layoutStart}${layout}\n`)
    return writeDurably(this.#path, [rest ?? '', ...lines].join(''))
  }
}

function lineOf(markMs: number): string {
  return `${markMs}\n`
}
