import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { faultText } from '@lockstep/cluster'
import type { Fault } from '@lockstep/process'
import { Phrasebook } from '@lockstep/sim'
import { describe, expect, test } from 'vitest'
import { phrasesZh } from '../../src/texts/zh-phrases.ts'
import { verdictOf } from '../../src/traced/verdict.ts'

const book = new Phrasebook(phrasesZh)
const packages = join(import.meta.dirname, '../../../..')

/** The sentences of all refusals in the sources of a folder. Each value in them is a 7. */
function refusalsIn(folder: string): readonly string[] {
  const sentence = /[rR]efusal\(\s*(?:'[\w-]+',\s*)?(?:`([^`]+)`|"([^"]+)"|'([^']{9,})')/g
  return globSync(`${folder}/**/*.ts`, { cwd: packages })
    .map((file) => readFileSync(join(packages, file), 'utf8'))
    .flatMap((source) => [...source.matchAll(sentence)])
    .map(([, template, double, single]) => template ?? double ?? single ?? '')
    .map((text) => text.replace(/\$\{[^}]*\}/g, '7'))
    .filter((text) => text.endsWith('.'))
}

describe('in Chinese', () => {
  test.each(['apps/playground/src/session', 'packages/cluster/src'])(
    'there is every refusal of %s',
    (folder) => {
      const refusals = refusalsIn(folder)
      expect(refusals.length).toBeGreaterThan(8)
      expect(refusals.filter((text) => book.translate(text) === undefined)).toEqual([])
    },
  )

  test('there is what each fault did to a live cluster', () => {
    const node = 'n1'
    const link = { from: 'n1', to: 'n2' }
    const faults: readonly Fault[] = [
      ...(['crash', 'stop', 'restart', 'pause', 'resume', 'isolate'] as const).map(
        (what) => ({ do: what, node }) as const,
      ),
      { do: 'restart', node, wipe: true },
      { do: 'cut', ...link },
      { do: 'cut', ...link, both: true },
      { do: 'mend', ...link },
      { do: 'mend', ...link, both: true },
      { do: 'partition', groups: [['n1', 'n2'], ['n3']] },
      { do: 'slow', ...link, by: 50 },
      { do: 'lose', ...link, share: 0.5 },
      { do: 'stall', node, by: 50 },
      { do: 'clock', node, jump: 1 },
      { do: 'heal' },
      { do: 'lose-disk', node },
      { do: 'swap-disk', node },
      { do: 'silence', node },
    ]
    const said = faults.map(faultText)
    expect(said.filter((text) => book.translate(text) === undefined)).toEqual([])
    expect(book.translate(faultText(faults[11] as Fault))).toBe('已断开 n1、n2 与 n3 之间的网络。')
  })

  test('there is the verdict on a traced run', () => {
    const difference = { line: 0, expected: 'a', seen: undefined }
    for (const run of [{}, { difference }])
      expect(book.translate(verdictOf(run).text)).toBeDefined()
  })
})
