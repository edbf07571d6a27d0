/** What the test of combinations draws, and what the manual says of each draw. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import type { Mode } from '../../../src/index.ts'
import { type AccessName, accessNames } from './accesses.ts'

const modes = ['xa', 'at', 'tcc', 'saga'] as const
export const poolSizes = [8, 3, 2, 1] as const
const contexts = ['plain', 'nested', 'in a saga', 'in a service', 'streaming'] as const
const failures = [
  'the caller throws',
  'another participant votes no',
  'a statement fails',
  'a statement fails and is caught',
  'an inner transaction fails and is caught',
  'the caller aborts',
  'a confirm or a compensation fails once',
  'the connections break',
  'the log fails',
] as const
const moments = ['between the writes', 'after the writes', 'at the vote'] as const

export type Moment = (typeof moments)[number]

/** A transaction on the same rows. It uses the driver, and has a coordinator of its own. */
export interface Neighbour {
  readonly mode: Mode
  readonly begins: Moment | 'first'
  readonly commits: boolean
}

export interface Draw {
  readonly mode: Mode
  readonly access: AccessName
  readonly context: (typeof contexts)[number]
  readonly poolSize: (typeof poolSizes)[number]
  /** Whether a handler of the service does its work in a transactional method. */
  readonly usesMethod: boolean
  /** Whether the database is the only writer, which commits in one phase. */
  readonly isAlone: boolean
  readonly failure: (typeof failures)[number] | undefined
  /** For the failures that can come at more than one moment. */
  readonly failsAt: Moment
  readonly neighbour: Neighbour | undefined
}

const sometimes = <Value>(arbitrary: fc.Arbitrary<Value>, freq: number) =>
  fc.option(arbitrary, { nil: undefined, freq })

export const draws: fc.Arbitrary<Draw> = fc
  .record({
    mode: fc.constantFrom(...modes),
    access: fc.constantFrom(...accessNames),
    context: fc.constantFrom(...contexts),
    poolSize: fc.constantFrom(...poolSizes),
    usesMethod: fc.boolean(),
    isAlone: fc.boolean(),
    failure: sometimes(fc.constantFrom(...failures), 5),
    failsAt: fc.constantFrom(...moments),
    neighbour: sometimes(
      fc.record({
        mode: fc.constantFrom(...modes),
        begins: fc.constantFrom('first' as const, ...moments),
        commits: fc.boolean(),
      }),
      2,
    ),
  })
  .filter(({ mode, neighbour }) => mode !== neighbour?.mode)

/** The modes that work, by `access: context`. */
function tableOfManual(): ReadonlyMap<string, readonly string[]> {
  const page = readFileSync(join(import.meta.dirname, '../../../../../docs/guides/orms.md'), 'utf8')
  const [table = ''] = /^\| statements go through .*?(?=\n\n)/ms.exec(page) ?? []
  const [[, ...columns] = [], , ...rows] = table
    .replace(/\[(.*?)\]\(.*?\)|`/g, '$1')
    .split('\n')
    .map((line) => line.slice(2, -2).split(' | '))
  const modesIn = (cell: string): readonly string[] =>
    cell === 'all' ? modes : cell === 'none' ? [] : cell.toLowerCase().split(', ')
  return new Map(
    rows.flatMap(([names = '', ...cells]) =>
      names
        .split(', ')
        .flatMap((name) =>
          cells.map((cell, at) => [`${name}: ${columns[at]}`, modesIn(cell)] as const),
        ),
    ),
  )
}

export const manual = tableOfManual()

export function cellOf({ access, context }: Draw): string {
  return `${access}: ${context}`
}

const undisturbed: Draw = {
  mode: 'xa',
  access: "the driver's session",
  context: 'plain',
  poolSize: 8,
  usesMethod: false,
  isAlone: false,
  failure: undefined,
  failsAt: 'after the writes',
  neighbour: undefined,
}

/** One undisturbed draw for each cell of the table. Each row and each column gets every mode. */
export const everyCell: readonly Draw[] = accessNames.flatMap((access, row) =>
  contexts.map((context, column) => ({
    ...undisturbed,
    access,
    context,
    mode: modes[(row + column) % modes.length] as Mode,
  })),
)
