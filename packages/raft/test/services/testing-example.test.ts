import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'

const cwd = fileURLToPath(new URL('../..', import.meta.url))

/** The examples in the module's doc comment. */
function examples(): readonly string[] {
  const file = new URL('../../src/core/testing/index.ts', import.meta.url)
  const [comment = ''] = readFileSync(file, 'utf8').split('*/')
  const text = comment.replaceAll(/^ \* ?/gm, '')
  return [...text.matchAll(/^```ts\n([\s\S]*?)^```/gm)].map(([, code]) => code ?? '')
}

/** Runs a module as a part of this package, and returns its error output. */
function complaintOf(input: string): string {
  const args = ['--conditions=@lockstep/source', '--input-type=module-typescript']
  return spawnSync(process.execPath, args, { cwd, input, encoding: 'utf8' }).stderr
}

it('the examples in the module’s doc comment hold: for Raft alone, and for any machine', () => {
  expect(examples()).toHaveLength(2)
  for (const example of examples()) {
    expect(example).toContain('new Cluster(')
    expect(complaintOf(example)).toBe('')
  }
})

it('an example that does not hold is noticed', () => {
  const [first = '', second = ''] = examples()
  expect(complaintOf(first.replace("'follower'", "'leader'"))).toContain('AssertionError')
  expect(complaintOf(second.replace('value: 5', 'value: 8'))).toContain('AssertionError')
})
