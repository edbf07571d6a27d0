import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { lockstep } from '../command.ts'

test('--version prints the version of the package', async () => {
  const manifest = readFileSync(new URL('../../package.json', import.meta.url), 'utf8')
  const { version } = JSON.parse(manifest) as { readonly version: string }
  expect(await lockstep(['--version'])).toMatchObject({ code: 0, stdout: `${version}\n` })
})

test('list --json has the earlier fields `story` and `watch` too', async () => {
  const { stdout } = await lockstep(['list', '--json'])
  const { experiments } = JSON.parse(stdout) as {
    readonly experiments: readonly Record<string, unknown>[]
  }
  expect(experiments[0]).toMatchObject({ story: expect.any(String), watch: expect.any(Array) })
  for (const { story, watch, summary, steps } of experiments)
    expect([story, watch]).toEqual([summary, steps])
})
