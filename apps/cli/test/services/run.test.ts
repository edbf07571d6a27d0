import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { labs } from '@lockstep/playground/areas'
import { inDirectory } from '@lockstep/servers'
import { lockstep } from '../command.ts'

const experiments = labs.flatMap((lab) => lab.experiments)
const experiment = 'raft-election'

interface Report {
  readonly verdict: { readonly is: string; readonly by?: string }
  readonly traceHash: string
  readonly events: number
  readonly link: string
  readonly asExpected: boolean
}

async function report(...args: string[]): Promise<Report> {
  return JSON.parse((await lockstep(['run', ...args, '--json'])).stdout)
}

/** One experiment for each verdict of each lab. The tests of the labs run all of them. */
const some = labs.flatMap((area) =>
  (['holds', 'violated'] as const).flatMap(
    (is) => area.experiments.find(({ expect: { is: expected } }) => expected === is)?.id ?? [],
  ),
)

describe('run', () => {
  test.for(some)('%s reaches its verdict', async (id) => {
    const { code, stdout } = await lockstep(['run', id, '--json'])
    expect(JSON.parse(stdout)).toMatchObject({ target: id, asExpected: true })
    expect(code).toBe(0)
  })

  test('the same seed gives the same trace, and another seed another', async () => {
    const seven = await report(experiment, '--seed', '7')
    expect(await report(experiment, '--seed', '7')).toEqual(seven)
    expect((await report(experiment, '--seed', '8')).traceHash).not.toBe(seven.traceHash)
  })

  test('a stored failure that holds today may be of another version', async () => {
    const [lab] = labs
    const flaws = lab?.flaws.slice(0, 1).map(({ name }) => name)
    const idle = { ...lab?.scenario, flaws, faults: [], work: { script: [], timeoutMs: 1000 } }
    await inDirectory(async (directory) => {
      const file = join(directory, 'failure.json')
      await writeFile(file, JSON.stringify(idle))
      const hint = 'Another version of Lockstep may have made this scenario'
      expect((await lockstep(['run', file])).stdout).toContain(hint)
      expect((await lockstep(['run', file, '--seed', '2'])).stdout).not.toContain(hint)
    })
  })

  test('a stored scenario that is violated today casts no doubt on its version', async () => {
    const { link } = await report('shop-oversold')
    const { stdout } = await lockstep(['run', `https://example.com/#${link}`, '--json'])
    expect(JSON.parse(stdout)).toMatchObject({ verdict: { is: 'violated' }, asExpected: false })
    expect(JSON.parse(stdout).note).toBeUndefined()
  })

  test('its link runs the same', async () => {
    const first = await report(experiment, '--seed', '7')
    const second = await report(`https://example.com/lockstep/#${first.link}`)
    expect(second.traceHash).toBe(first.traceHash)
  })

  test('a verdict that is not the expected one ends with exit code 1 and the reason', async () => {
    // In a calm run no node is asked twice for its vote, so the flaw changes nothing.
    const { code, stdout } = await lockstep(['run', experiment, '--flaw', 'vote-without-sync'])
    expect(stdout).toContain("the expected verdict is 'violated'")
    expect(code).toBe(1)
  })

  test('the summary for people says what was run, what was judged and how to see it', async () => {
    const { stdout } = await lockstep(['run', experiment, '--seed', '7'])
    for (const word of ['seed 7', 'Verdict', 'Marks', 'steps', 'Trace', 'Link']) {
      expect(stdout).toContain(word)
    }
  })

  test('the trace has one JSON object a line, in order', async () => {
    await inDirectory(async (directory) => {
      const file = join(directory, 'trace.jsonl')
      const { events } = await report(experiment, '--trace', file)
      const lines = (await readFile(file, 'utf8')).trimEnd().split('\n')
      expect(lines.map((line) => (JSON.parse(line) as { row: number }).row)).toEqual(
        Array.from({ length: events }, (_, row) => row),
      )
    })
  })

  test('a trace that cannot be written says so', async () => {
    const { code, stderr } = await lockstep(['run', experiment, '--trace', '/nowhere/trace.jsonl'])
    expect(stderr).toContain('Name another file with --trace')
    expect(code).toBe(2)
  })
})

test('list names every experiment and every flaw, also as JSON', async () => {
  const names = [
    ...experiments.map(({ id }) => id),
    ...labs.flatMap(({ flaws }) => flaws.map(({ name }) => name)),
  ]
  const stdout = (await lockstep(['list'])).stdout + (await lockstep(['list', '--flaws'])).stdout
  const json = (await lockstep(['list', '--json'])).stdout
  JSON.parse(json)
  for (const name of names) {
    expect(stdout).toContain(name)
    expect(json).toContain(`"${name}"`)
  }
})

test("a rule's name is not read as a part of the verdict", async () => {
  const { stdout } = await lockstep('run --new shop --set fence=false --failure pause'.split(' '))
  expect(stdout).toContain("violated by the rule 'nothing oversold'")
})
