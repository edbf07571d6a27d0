import { blankScenario, withSettings } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { labNamed, labs } from '../../src/areas.ts'
import { edited } from '../../src/session/edits.ts'
import { formCard } from '../../src/session/experiment-cards.ts'
import { errorResponse } from '../../src/session/localized-message.ts'
import { withValues } from '../../src/session/setting-refusal.ts'

const raft = labNamed('raft')
const raftWith = (values) => withSettings(raft, blankScenario(raft), values)

test('the default site and that of the leader follow a new name, and a removal', () => {
  const three = raftWith({ 'sites.west': 1, 'sites.north': 1, leaderSite: 'east' })
  const after = (edit) => edited(raft, three, edit).scenario
  const roles = ({ defaultSite, leaderSite }) => [defaultSite, leaderSite]
  expect(roles(after({ do: 'rename-site', site: 'east', name: 'a' }))).toEqual(['a', 'a'])
  expect(roles(after({ do: 'remove-site', site: 'north' }))).toEqual(['east', 'east'])
  expect(roles(after({ do: 'remove-site', site: 'east' }))).toEqual(['west', undefined])
})

test('a hidden setting is shown if no shown one explains its value', () => {
  const isHidden = (values) =>
    formCard(raft, raftWith(values)).settings.find(({ name }) => name === 'reads').isHidden
  expect([isHidden({}), isHidden({ reads: 'lease' })]).toEqual([true, false])
  const { settings } = formCard(raft, raftWith({ 'heartbeat-interval': 50 }))
  expect(settings.find(({ name }) => name === 'heartbeatMs').isHidden).toBe(true)
})

test.each([true, false])('an old crash is listed as what hangUps: %s makes of it', (hangUps) => {
  const scenario = {
    ...raftWith({ 'net.hangUps': hangUps }),
    faults: [{ do: 'crash', node: 'n1', at: 1 }],
  }
  expect(formCard(raft, scenario).faults[0].fault.silent).toBe(!hangUps)
})

test.each(labs)('the form of $name has no source name, and neither have its refusals', (lab) => {
  const blank = blankScenario(lab)
  const shown = formCard(lab, blank).settings.filter(({ isHidden }) => isHidden !== true)
  expect(shown.filter(({ label }) => label === undefined)).toEqual([])
  const paths = shown.flatMap(({ name, label }) =>
    name.endsWith('Ms') && !label.includes(name) ? [name] : [],
  )
  const numbers = shown.filter(({ type, section }) => type === 'number' && section !== 'more')
  const refusals = numbers.flatMap(({ name, min = 0 }) => {
    try {
      withValues(lab, blank, { [name]: min })
      return []
    } catch (error) {
      return [errorResponse(error, 0, lab.words.zh)]
    }
  })
  expect(refusals).not.toEqual([])
  for (const { text, zh } of refusals) {
    expect(['{', ...paths].filter((path) => (text + zh).includes(path))).toEqual([])
    expect(zh).not.toMatch(/[a-z]+ [a-z]+ [a-z]+/)
  }
})
