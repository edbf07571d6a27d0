/** The type check covers the source alone. Tests that say something about types are checked here. */
import { execFile } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'

const root = join(import.meta.dirname, '../..')
const folder = join(root, '.lockstep/type-tests')

const typeTests = globSync('{packages,apps}/*/test/**/*.ts', { cwd: root })
  .map((path) => join(root, path))
  .filter((path) => /expectTypeOf|@ts-expect-error/.test(readFileSync(path, 'utf8')))

test('every assertion about a type holds, and a planted one does not', async () => {
  const planted = join(folder, 'planted.ts')
  const compilerOptions = {
    noEmit: true,
    composite: false,
    declaration: false,
    declarationMap: false,
    isolatedDeclarations: false,
    allowImportingTsExtensions: true,
  }
  const files = [...typeTests, planted]
  await mkdir(folder, { recursive: true })
  await writeFile(planted, "import { expectTypeOf } from 'vitest'\nexpectTypeOf(1).toBeString()\n")
  await writeFile(
    join(folder, 'tsconfig.json'),
    JSON.stringify({ extends: join(root, 'tsconfig.base.json'), compilerOptions, files }),
  )
  const { stdout } = await promisify(execFile)('node_modules/.bin/tsc', ['-p', folder], {
    cwd: root,
  }).catch((error: { readonly stdout: string }) => error)
  expect(typeTests).not.toEqual([])
  expect(stdout.split('\n').filter((line) => line.includes('error TS'))).toEqual([
    expect.stringContaining(relative(root, planted)),
  ])
})
