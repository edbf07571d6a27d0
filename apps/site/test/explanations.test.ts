import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { packagesOf } from '../src/entry-points.ts'
import { inChinese, translations } from '../src/explanations/chinese.ts'
import { experiments } from '../src/explanations/experiments.ts'
import { explanationOf } from '../src/explanations/explanation.ts'
import { pageOf } from '../src/pages.ts'
import { type Explanation, trace } from '@lockstep/patterns/lab'

const root = join(import.meta.dirname, '..', '..', '..')
const pages = new Set(
  packagesOf(root).flatMap(({ entryPoints }) =>
    entryPoints.map(({ specifier }) => pageOf(specifier)),
  ),
)
// One after the other, because each run sets the length of stacks for the whole process.
const explained: { experiment: (typeof experiments)[number]; explanation: Explanation }[] = []
for (const experiment of experiments)
  explained.push({ experiment, explanation: await explanationOf(root, experiment) })

/** Calls without a line. Here a promise calls the function, and no code of ours is on the stack. */
const calledByPromise: Readonly<Record<string, readonly number[]>> = {
  'pattern-singleton-once': [12],
}

const wordsOf = ({ intent, whenNot, inLockstep }: Explanation): readonly string[] => [
  intent,
  whenNot,
  inLockstep,
]

describe.each(explained)('$experiment.id', ({ experiment, explanation }) => {
  const { sources, steps } = explanation

  test('has its words, and a page in the reference', () => {
    const { intent, whenNot, inLockstep, apiPage } = explanation
    for (const words of [intent, whenNot, inLockstep]) expect(words).toMatch(/^[^a-z].*[.:]$/)
    expect(pages).toContain(apiPage)
  })

  test('has the same words in Chinese, with the same names of code', () => {
    const codeIn = (text: string) => (text.match(/`[^`]+`/g) ?? []).toSorted()
    const chinese = wordsOf(inChinese(explanation))
    for (const [i, text] of wordsOf(explanation).entries()) {
      expect(chinese[i]).toMatch(/\p{Script=Han}.*。$/u)
      expect(codeIn(chinese[i] ?? '')).toEqual(codeIn(text))
    }
  })

  test('shows its own function first, without tracing, and other lines as they are in the file', () => {
    expect(sources[0]?.parts.at(-1)?.[0]?.text).toMatch(/^(async )?run\(trace\) \{$/)
    const own = sources[0]?.parts.flat().map(({ text }) => text)
    expect(own?.filter((text) => /\b(?:trace|probe)\./.test(text))).toEqual([])
    for (const { path, parts } of sources.slice(1)) {
      const lines = readFileSync(join(root, path), 'utf8').split('\n')
      const others = parts.flat().filter(({ number, text }) => !lines[number - 1]?.includes(text))
      expect(others).toEqual([])
    }
  })

  test('shows the line that makes each call', async () => {
    const { diagram } = await trace(experiment)
    expect(steps).toHaveLength(diagram.steps.length)
    const without = steps.flatMap((places, row) =>
      places.length === 0 && diagram.steps[row]?.type !== 'scene' ? [row] : [],
    )
    expect(without).toEqual(calledByPromise[experiment.id] ?? [])
    const shown = new Set(
      sources.flatMap(({ path, parts }) => parts.flat().map(({ number }) => `${path}:${number}`)),
    )
    for (const { path, line } of steps.flat()) expect(shown).toContain(`${path}:${line}`)
  })
})

test('each Chinese text belongs to an English one of today', () => {
  const english = new Set(explained.flatMap(({ explanation }) => wordsOf(explanation)))
  expect([...translations.keys()].filter((text) => !english.has(text))).toEqual([])
})

test('a call within a component has its line there and the line of the experiment', () => {
  const facade = explained.find(({ experiment }) => experiment.id === 'pattern-facade')
  const { sources = [], steps = [] } = facade?.explanation ?? {}
  const textAt = (path: string, line: number): string | undefined =>
    sources
      .find((source) => source.path === path)
      ?.parts.flat()
      .find(({ number }) => number === line)
      ?.text.trim()
  expect(steps[5]?.map(({ path, line }) => textAt(path, line))).toEqual([
    'const statement = await connection.prepare(sql)',
    "sql.update('DELETE')",
  ])
})

test('a pattern whose module does not say when not to use it is found', async () => {
  const [experiment = expect.fail('no experiments')] = experiments
  await expect(explanationOf(root, { ...experiment, module: 'lab/tracer' })).rejects.toThrow(
    "has no paragraph that begins with 'When not to use it: '",
  )
})
