import { mkdtempSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { labs } from '../../src/areas.ts'
import { DecidingCode } from '../../tools/explanations/deciding-code.ts'

const code = new DecidingCode(join(import.meta.dirname, '..', '..', '..', '..'))

test.for(labs)('every declaration that a lesson of $name names exists', ({ experiments }) => {
  for (const experiment of experiments) expect(() => code.of(experiment)).not.toThrow()
})

describe('a reference', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-code-'))
  afterAll(() => rm(folder, { recursive: true, force: true }))
  const source = [
    '/** Größer. */',
    "export const limit: number = 3 + 'if'.length",
    'class Gate {',
    '  open(): void {}',
    '  /** Shuts. */',
    '  #shut(): void {}',
    '}',
    'class Door {',
    '  open(): void {}',
    '}',
    'const rules = {',
    '  mayPass: () => true,',
    '}',
  ]
  writeFileSync(join(folder, 'a.ts'), source.join('\n'))
  const linesAt = (reference: string) => new DecidingCode(folder).at(reference).parts.flat()

  test.for([
    ['a.ts#limit', [1, 2]],
    ['a.ts##shut', [5, 6]],
    ['a.ts#Door.open', [9]],
    ['a.ts#mayPass', [12]],
  ] as const)('%s finds the declaration with its comment', ([reference, numbers]) => {
    expect(linesAt(reference).map(({ number }) => number)).toEqual(numbers)
  })

  test.for(['a.ts#close', 'a.ts#open', 'a.ts#shut', 'b.ts#limit', 'a.ts'])('%s fails', (wrong) => {
    expect(() => linesAt(wrong)).toThrow(wrong.split('#')[0])
  })

  test('to a Java file has the colours of a listing, also in a text block', () => {
    const java = ['/** If. */', 'String lua = """', '  if // Not', '  """; @Bean int n; // """']
    writeFileSync(join(folder, 'A.java'), java.join('\n'))
    const lines = new DecidingCode(folder).whole('A.java').parts.flat()
    expect(lines.map(({ tokens }) => tokens.map(([, , kind]) => kind).join())).toEqual([
      'comment',
      'type,string',
      'string',
      'string,constant,keyword,comment',
    ])
  })

  test('has colours', () => {
    const coloured = linesAt('a.ts#limit').flatMap(({ text, tokens }) =>
      tokens.map(([from, to, kind]) => `${kind} ${text.slice(from, to)}`),
    )
    expect(coloured).toEqual([
      'comment /** Größer. */',
      'keyword export',
      'keyword const',
      'keyword number',
      'constant 3',
      "string 'if'",
    ])
  })
})
