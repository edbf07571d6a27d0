import { factOf } from '@lockstep/process'
import { expect, test } from 'vitest'
import { zabLab } from '../../src/lab/lab.ts'
import { treeLab } from '../../src/lab/tree/lab.ts'

test('every example of the console is shown as it is typed', () => {
  const { views } = zabLab
  const shown = views.console.examples.map((line) => views.operation(views.console.parse(line, [])))
  expect(shown).toEqual(['get x', 'peek x', 'put x = 3', 'delete x', 'cas x = 3 to 4'])
})

test.each(['a', '/a/', '/.', '/\u0001', `/${'a'.repeat(20_000)}`, '/a'.repeat(600)])(
  'invalid path %# is refused in Chinese',
  async (path) => {
    const error = await Promise.try(() => treeLab.views.console.parse(`get ${path}`, [])).catch(
      (thrown: unknown) => thrown,
    )
    expect(treeLab.words.zh?.translations?.[factOf(error)?.say ?? '']).toContain('路径')
  },
)
