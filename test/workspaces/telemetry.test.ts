import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { read } from '../sources.ts'
import { turbo } from './turbo.ts'

test('turbo sends no telemetry for a user who has never opted out', () =>
  inDirectory(async (directory) => {
    const env = {
      ...process.env,
      DO_NOT_TRACK: undefined,
      TURBO_TELEMETRY_DISABLED: undefined,
      TURBO_CONFIG_DIR_PATH: directory,
    }
    expect(turbo(['telemetry', 'status', '--no-color'], env)).toContain('Status: Disabled')
  }))

test('turbo does not check for updates', () => {
  expect(read('turbo.json').map(({ source }) => JSON.parse(source))).toMatchObject([
    { noUpdateNotifier: true },
  ])
})

test('every script runs turbo through pack/turbo.js', () => {
  const scripts = read('{.,apps/*,packages/*}/package.json').flatMap(({ source }) =>
    Object.values<string>(JSON.parse(source).scripts ?? {}),
  )
  const programs = scripts.flatMap((script) => script.match(/\S*turbo\S*/g) ?? [])
  expect(new Set(programs)).toEqual(new Set(['pack/turbo.js']))
})
