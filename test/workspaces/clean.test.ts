import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { read } from '../sources.ts'
import { root } from './turbo.ts'

test('cleaning needs no earlier build, and leaves only the page of one', () =>
  inDirectory(async (cwd) => {
    const clean = () => execFileSync(process.execPath, [join(root, 'pack/clean.js')], { cwd })
    clean()
    for (const name of ['node', 'page']) mkdirSync(join(cwd, 'dist', name), { recursive: true })
    for (const name of ['.tsbuildinfo', 'node/gone.js']) writeFileSync(join(cwd, 'dist', name), '')
    clean()
    expect(readdirSync(join(cwd, 'dist'))).toEqual(['page'])
  }))

test('every workspace cleans before it builds', () => {
  const firstCommands = read('{apps,packages}/*/package.json').flatMap(
    ({ source }) => JSON.parse(source).scripts?.build?.split(' && ')[0] ?? [],
  )
  expect(new Set(firstCommands)).toEqual(new Set(['node ../../pack/clean.js']))
})
