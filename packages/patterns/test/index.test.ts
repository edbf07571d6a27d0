import { execFileSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import * as root from '../src/index.ts'

const src = join(import.meta.dirname, '../src')

test('the root has every component of every pattern', async () => {
  const files = globSync(
    [
      '{creational,structural,behavioral}/!(order).ts',
      '*/interpreter/{budget,errors,expression}.ts',
    ],
    { cwd: src },
  )
  const modules = await Promise.all(files.map((file) => import(join(src, file)) as Promise<object>))
  const text = files.map((file) => readFileSync(join(src, file), 'utf8')).join()
  const marked = text.matchAll(/@deprecated.*\nexport (?:const|class) (\w+)/g)
  const deprecated = new Set(Array.from(marked, ([, name]) => name))
  expect(Object.keys(root).toSorted()).toEqual(
    modules
      .flatMap((one) => Object.keys(one))
      .filter((name) => !deprecated.has(name))
      .toSorted(),
  )
})

test.each(['bound', 'deprecated', 'lab/words'])('Node refuses the inner module %s', (path) => {
  const code = `require.resolve('@lockstep/patterns/${path}')`
  expect(() => execFileSync(process.execPath, ['-e', code], { cwd: src, stdio: 'pipe' })).toThrow(
    'ERR_PACKAGE_PATH_NOT_EXPORTED',
  )
})
