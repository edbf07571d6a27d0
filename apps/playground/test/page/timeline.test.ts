import { expect, onTestFinished, test } from 'vitest'
import { labNamed } from '../../src/areas.ts'
import { switchLanguage } from '../../src/page/texts.ts'
import { contentOf, rowsOf } from '../../src/page/timeline/lanes.ts'
import { played } from './played.ts'

test('the lanes have the names of the pictures, in the current language', async () => {
  onTestFinished(() => switchLanguage('en'))
  const [{ scenario }] = labNamed('lock').experiments.filter(({ id }) => id === 'lock-kinds-raft')
  const { page, run } = await played(scenario)
  await page.end()
  const content = contentOf(run, [])
  const names = () =>
    rowsOf(200, run.everyNode, content.clients, content).names.map(([name]) => name)
  expect(names()).toEqual(expect.arrayContaining(['App 1', 'Raft 1', 'Client 1']))
  await switchLanguage('zh')
  expect(names()).toContain('应用 1')
})
