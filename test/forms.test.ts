/** What every lab's form shows, under each of its presets and in each lesson. */
import { labs } from '@lockstep/playground/areas'
import { blankScenario, settingsOf, withSettings } from '@lockstep/sim'
import { describe, expect, test } from 'vitest'
import { commonTranslationsZh } from '../packages/sim/src/lab/translations/zh.ts'

test.each([
  ['raft', { electionTimeoutMaxMs: 400 }],
  ['raft', { electionTimeoutMinMs: 100 }],
  ['raft', { electionTimeoutMinMs: 60, electionTimeoutMaxMs: 90 }],
  ['zab', { voteMs: 100 }],
  ['zk', { voteMs: 50, finalizeWaitMs: 20 }],
  ['zk', { syncLimitMs: 100 }],
])('the new experiment of %s takes %j, as it did before it had a preset', (name, values) => {
  const lab = labs.find((one) => one.name === name)
  expect(withSettings(lab, blankScenario(lab), values).config).toMatchObject(values)
})

describe.each(labs.map((lab) => [lab.name, lab]))('the form of %s', (_, lab) => {
  const blank = blankScenario(lab)
  const presets = lab.form?.presets ?? []
  const experiments = [
    blank,
    ...presets.map(({ name }) => withSettings(lab, blank, { like: name })),
  ]

  test('has a label in both languages for every setting', () => {
    const chinese = { ...commonTranslationsZh, ...lab.words.zh.translations }
    const scenarios = [...experiments, ...lab.experiments.map(({ scenario }) => scenario)]
    // The page words the settings of sites and faults from their names.
    const lacking = scenarios
      .flatMap((scenario) => settingsOf(lab, scenario))
      .filter(
        ({ name, section }) => !['sites', 'faults'].includes(section) && !name.startsWith('work.'),
      )
      .filter(({ name, label }) => label === undefined || !(`setting.${name}` in chinese))
    expect([...new Set(lacking.map(({ name }) => name))]).toEqual([])
  })

  test('takes back the value that it shows for each setting', () => {
    for (const scenario of experiments) {
      const shown = settingsOf(lab, scenario).filter(({ value }) => value !== null)
      const values = Object.fromEntries(shown.map(({ name, value }) => [name, value]))
      expect(settingsOf(lab, withSettings(lab, scenario, values))).toEqual(
        settingsOf(lab, scenario),
      )
    }
  })

  test("says of each original how it was checked and what is missing, and has one preset of Lockstep's own", () => {
    const [own, originals] = [false, true].map((is) =>
      presets.filter(({ checked }) => !!checked === is),
    )
    expect(own.map(({ name }) => name)).toEqual(presets.length === 0 ? [] : ['lockstep'])
    expect(originals.filter(({ unmodelled = {} }) => Object.keys(unmodelled).length === 0)).toEqual(
      [],
    )
  })
})
