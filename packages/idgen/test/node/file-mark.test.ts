import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type HighWaterMark, Snowflake } from '@lockstep/idgen'
import { FileMark } from '@lockstep/idgen/node'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'

describe('a mark in a file', () => {
  let directory: string
  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'lockstep-mark-'))
  })
  afterEach(() => rm(directory, { recursive: true, force: true }))

  test('is complete after it was saved, and no other file remains', async () => {
    const path = join(directory, 'deep', 'worker-1')
    const mark = new FileMark(path)
    await expect(mark.load()).resolves.toBeUndefined()
    await mark.save(1_700_000_000_123)
    await mark.save(1_700_000_000_045)
    await expect(new FileMark(path).load()).resolves.toBe(1_700_000_000_045)
    await expect(readFile(path, 'utf8')).resolves.toBe('1700000000045\n')
    await expect(readdir(join(directory, 'deep'))).resolves.toEqual(['worker-1'])
  })

  test('stays one line, which earlier releases can read', async () => {
    const path = join(directory, 'worker-1')
    await (await Snowflake.open({ worker: 1, mark: new FileMark(path) })).close()
    expect(await readFile(path, 'utf8')).toMatch(/^\d+\n$/)
  })

  test.for(['', '-0\n', '1.5\n', 'yesterday\n', '17000', '\n', 'NaN\n', '12\n3\n'])(
    'that is damaged (%j) is refused, and opens no generator',
    async (text) => {
      const path = join(directory, 'worker-1')
      await writeFile(path, text)
      const mark = new FileMark(path)
      await expect(mark.load()).rejects.toMatchObject({ code: 'unavailable' })
      await expect(Snowflake.open({ worker: 1, mark })).rejects.toMatchObject({
        code: 'unavailable',
      })
    },
  )

  test('keeps ids unique over restarts of a generator', async () => {
    const ids: bigint[] = []
    for (let incarnation = 0; incarnation < 3; incarnation++) {
      const mark = new MortalMark(new FileMark(join(directory, 'worker-1')))
      const snowflake = await Snowflake.open({ worker: 1, mark, markAheadMs: 100 })
      ids.push(...(await snowflake.nextBatch(100)))
      if (incarnation !== 1) await snowflake.close()
      await mark.die()
    }
    expect(new Set(ids).size).toBe(300)
    expect(ids).toEqual(ids.toSorted((a, b) => (a < b ? -1 : 1)))
  })
})

/** A mark that ignores all saves once its process is dead. */
class MortalMark implements HighWaterMark {
  readonly #mark: HighWaterMark
  #saved: Promise<void> = Promise.resolve()
  #isDead = false

  constructor(mark: HighWaterMark) {
    this.#mark = mark
  }

  load(): Promise<number | undefined> {
    return this.#mark.load()
  }

  save(markMs: number): Promise<void> {
    if (!this.#isDead) this.#saved = this.#mark.save(markMs)
    return this.#saved
  }

  async die(): Promise<void> {
    this.#isDead = true
    await this.#saved
  }
}
