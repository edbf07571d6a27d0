import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

const root = join(import.meta.dirname, '..')
const read = (name: string): string => readFileSync(join(root, name), 'utf8')

/** The examples that are whole programs and need no server: the document, and their place in it. */
const examples = [
  ['cluster', 2],
  ['framework', 0],
  ['framework', 5],
  ['host', 0],
  ['idgen', 0],
  ['idgen', 1],
  ['lock', 0],
  ['patterns', 0],
  ['raft', 0],
  ['raft', 2],
  ['zab', 0],
  ['zab', 1],
] as const

describe.each(examples)('in the README of %s, example %i', (name, place) => {
  let directory: string

  beforeAll(() => {
    mkdirSync(join(root, '.lockstep'), { recursive: true })
    directory = mkdtempSync(join(root, '.lockstep', 'readme-'))
  })

  afterAll(() => rmSync(directory, { recursive: true, force: true }))

  test('does what it says', { timeout: 60_000 }, async () => {
    const document = read(`packages/${name}/README.md`)
    const example = [...document.matchAll(/```ts\n([\s\S]*?)```/g)][place]?.[1]
    expect(example).toBeDefined()
    const file = join(directory, 'example.ts')
    writeFileSync(file, example ?? '')
    const { stdout } = await promisify(execFile)(
      process.execPath,
      ['--conditions=@lockstep/source', file],
      { cwd: directory },
    )
    const promised = (example ?? '').matchAll(/console\.log\(.*\/\/ (.+)/g)
    expect(stdout.trim().split('\n')).toEqual(Array.from(promised, ([, text]) => text))
  })
})
