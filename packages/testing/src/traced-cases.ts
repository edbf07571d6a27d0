import { type words as patternWords, trace, type TracedExperiment } from '@lockstep/patterns/lab'
import { describe, expect, test } from 'vitest'

/** The tests of all traced experiments of a package. Their ids begin with `prefix`. */
export function tracedCases(
  prefix: string,
  experiments: readonly TracedExperiment[],
  words: typeof patternWords,
): void {
  describe.each(experiments.map((experiment) => [experiment.id, experiment] as const))(
    '%s',
    (id, experiment) => {
      test('makes the expected calls, and the same ones in each run', async () => {
        const run = await trace(experiment)
        expect(run.difference).toBeUndefined()
        expect(run.boxes).toHaveLength(run.lines.length)
        expect(await trace(experiment)).toEqual(run)
      })

      test('has a guide with words in each language', () => {
        for (const { experiments: told } of Object.values(words)) {
          const steps = Object.keys(told[id]?.steps ?? {})
          expect(steps.toSorted()).toEqual(experiment.steps.map((step) => step.id).toSorted())
        }
        expect(id).toMatch(new RegExp(`^${prefix}-[a-z-]+$`))
      })

      test('asks questions that have words, and one right answer among the choices', () => {
        for (const { id: step, ask } of experiment.steps) {
          const { choices = [], right } = ask ?? {}
          expect(choices.filter((choice) => choice === right)).toHaveLength(
            ask === undefined ? 0 : 1,
          )
          const texts = choices.filter((choice) => !/^\d+$/u.test(choice))
          for (const { experiments: told } of Object.values(words)) {
            const said = told[id]?.steps[step]
            expect(said?.ask !== undefined).toBe(ask !== undefined)
            expect(said?.answer !== undefined).toBe(ask !== undefined)
            expect(Object.keys(said?.choices ?? {}).toSorted()).toEqual(texts.toSorted())
          }
        }
      })

      test('ends with three lines, and has the same topics in each language', () => {
        const [english, ...others] = Object.values(words).map(({ experiments: told }) => {
          const { remember, elsewhere = [], topics = [] } = told[id] ?? {}
          expect(remember).toHaveLength(3)
          expect(Math.min(elsewhere.length, topics.length)).toBeGreaterThan(0)
          return topics.map(({ step, isOnMap }) => ({ step, isOnMap }))
        })
        for (const topics of others) expect(topics).toEqual(english)
        const steps = [undefined, ...experiment.steps.map((step) => step.id)]
        for (const { step } of english ?? []) expect(steps).toContain(step)
      })

      test('has no idle participant, and no missing or unrelated type', async () => {
        const { diagram, pictures } = await trace(experiment)
        const busy = diagram.steps.flatMap((step) =>
          step.type === 'scene' ? [] : [step.caller, step.callee],
        )
        expect(Object.keys(experiment.participants).filter((name) => !busy.includes(name))).toEqual(
          [],
        )
        for (const { types, relations } of pictures) {
          const names = types.map(({ name }) => name)
          const related = relations.flatMap(({ from, to }) => [from, to])
          expect(related.filter((name) => !names.includes(name))).toEqual([])
          expect(names.filter((name) => !related.includes(name))).toEqual([])
        }
      })

      test('has a picture for each design, with the title of its scene', async () => {
        const { diagram, pictures } = await trace(experiment)
        const scenes = diagram.steps.flatMap((step) => (step.type === 'scene' ? [step.title] : []))
        expect(pictures.map(({ title }) => title)).toEqual(experiment.before ? scenes : [''])
        const changes = scenes.some((title) => title.startsWith('before'))
        expect(pictures.length === 2 || !changes).toBe(true)
      })
    },
  )

  test('each title and note has its Chinese, and no translation is unused', async () => {
    const runs = await Promise.all(experiments.map(trace))
    const titles = runs.flatMap(({ diagram, boxes, graphs }) => {
      const all = [...boxes.flat(), ...graphs.flatMap((graph) => graph.boxes)]
      const outcomes = graphs.flatMap(({ states }) => states.flatMap((one) => one.outcome ?? []))
      const scenes = diagram.steps.filter((step) => step.type === 'scene')
      const noted = [...all, ...all.flatMap(({ rows }) => rows)].filter(
        ({ note }) => note !== undefined,
      )
      return [
        ...[...scenes, ...graphs, ...outcomes, ...all].map(({ id }) => `caption.${id}`),
        ...noted.map(({ noteId }) => `caption.${noteId}`),
      ]
    })
    const translated = new Map(Object.entries(words.zh?.translations ?? {}))
    expect([...translated.keys()].toSorted()).toEqual([...new Set(titles)].toSorted())
    for (const text of translated.values()) expect(text).toMatch(/\p{Script=Han}/u)
  })
}
