import type { AsyncVariable } from '@lockstep/process/internal'
import { expect, test, vi } from 'vitest'
import { asyncVariable, CallVariable, requireAsyncVariable } from '../../src/ioc/async-variable.ts'

const kinds = {
  'of the platform': asyncVariable<string>(),
  'of one call': new CallVariable<string>(),
}

test.each(Object.entries(kinds))(
  'a variable %s has the value of the innermost work',
  (_, variable) => {
    const seen = variable.run('outer', () => [
      variable.run('inner', () => variable.getStore()),
      variable.getStore(),
    ])
    expect([...seen, variable.getStore()]).toEqual(['inner', 'outer', undefined])
    const failing = (): string =>
      variable.run('failed', () => {
        throw new Error('it')
      })
    expect(failing).toThrow('it')
    expect(variable.getStore()).toBeUndefined()
  },
)

test('only the variable of the platform keeps its value through await', async () => {
  const after = async (variable: AsyncVariable<string>): Promise<string | undefined> => {
    await Promise.resolve()
    return variable.getStore()
  }
  const seen = Object.values(kinds).map((variable) => variable.run('outer', () => after(variable)))
  expect(await Promise.all(seen)).toEqual(['outer', undefined])
})

test('a platform without such variables is refused where a lost value would do harm', () => {
  expect(requireAsyncVariable()).not.toBeInstanceOf(CallVariable)
  vi.stubGlobal('process', undefined)
  try {
    expect(asyncVariable()).toBeInstanceOf(CallVariable)
    expect(() => requireAsyncVariable()).toThrow('this needs AsyncLocalStorage')
  } finally {
    vi.unstubAllGlobals()
  }
})
