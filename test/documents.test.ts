import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { anchorOf, documentsOf } from '../apps/site/src/guides.ts'

const root = join(import.meta.dirname, '..')
const documents = documentsOf(root)
const read = (name: string): string => readFileSync(join(root, name), 'utf8')

/** Our files and folders, from the root. `npm run docs` writes the last one. */
const files = [
  ...globSync(['*', '{packages,apps,docs,extras,test}/**/*'], {
    cwd: root,
    exclude: (path) => /node_modules|dist$/.test(path),
  }),
  'docs/api',
]

function found(text: string, pattern: RegExp): readonly string[] {
  return Array.from(text.matchAll(pattern), ([, one = '']) => one)
}

/** Links that lead to no file, or to no heading of it. */
function deadLinks(document: string, text: string): readonly string[] {
  const links = found(text, /\]\(([^)]+)/g).filter((link) => !link.includes('://'))
  return links.filter((link) => {
    const [file = '', heading] = link.split('#')
    const path = file === '' ? document : join(dirname(document), file)
    if (!existsSync(join(root, path))) return true
    return heading !== undefined && !headingsIn(read(path)).includes(heading)
  })
}

/** The headings of a document, as links name them. */
function headingsIn(text: string): readonly string[] {
  return found(text, /^#+ (.+)$/gm).map(anchorOf)
}

/**
 * Names of files that are not there. A name may leave out its first folders. A tutorial also names the files
 * that it writes: the path of such a file stands alone in a line.
 */
function missingFiles(text: string): readonly string[] {
  const all = [...files, ...found(text, /^`([^`\n]+)`$/gm)].map((path) => `/${path}/`)
  const named = found(text, /`((?:packages|apps|test|docs)\/[\w./-]+|[\w./-]+\.tsx?)(?:#+\w+)?`/g)
  return named.filter((name) => !all.some((path) => path.includes(`/${name}/`.replace('//', '/'))))
}

/** Scripts that `package.json` does not have. Those of a workspace are left out. */
function missingScripts(text: string): readonly string[] {
  const { scripts } = JSON.parse(read('package.json')) as { readonly scripts: object }
  const known = [
    'ci',
    'init',
    'install',
    'pack',
    'pkg',
    'ls',
    'sbom',
    'update',
    'uninstall',
    ...Object.keys(scripts),
  ]
  return found(text, /\bnpm (?!run \S+ --workspace)(?:run )?(?:--silent )?([a-z][\w:-]*)/g).filter(
    (name) => !known.includes(name),
  )
}

/** Commands of `lockstep` that are not there. */
function missingCommands(text: string): readonly string[] {
  const sources = globSync('apps/cli/src/**/*.ts', { cwd: root }).map(read).join()
  const known = found(sources, /\.command\('(\w+)/g)
  return found(text, /npx (?:lockstep|@lockstep\/cli) ([a-z]\w*)/g).filter(
    (name) => !known.includes(name),
  )
}

describe.each(documents)('%s', (document) => {
  const text = read(document)

  test('links to files that are there', () => {
    expect(deadLinks(document, text)).toEqual([])
  })

  test('names files that are there', () => {
    expect(missingFiles(text)).toEqual([])
  })

  test('runs scripts and commands that are there', () => {
    expect([...missingScripts(text), ...missingCommands(text)]).toEqual([])
  })
})

test('a planted mistake is found', () => {
  expect(
    deadLinks(
      'docs/project/figures.md',
      '[a](../../README.md#first-steps) [b](../../README.md#b) [c](LICENSE) [d](https://d.e)',
    ),
  ).toEqual(['../../README.md#b', 'LICENSE'])
  const text =
    '`packages/sim` `sim/src/world.ts` `orld.ts#World` `packages/moon/` `new.ts`\n`a/new.ts`\n'
  expect(missingFiles(text)).toEqual(['orld.ts', 'packages/moon/'])
  expect(missingScripts('npm ci && npm test && npm run --silent lint && npm run fly')).toEqual([
    'fly',
  ])
  expect(missingCommands('npx lockstep run x && npx lockstep hop')).toEqual(['hop'])
})

describe('the list of dependencies', () => {
  const dependencies = read('docs/project/dependencies.md')

  test('gives a reason for every dependency, and for nothing else', () => {
    const manifests = globSync(['{,extras/}package.json', '{packages,apps}/*/package.json'], {
      cwd: root,
    })
    const used = manifests.flatMap((path) => {
      const manifest = JSON.parse(read(path)) as Readonly<Record<string, object | undefined>>
      return ['dependencies', 'devDependencies', 'optionalDependencies'].flatMap((kind) =>
        Object.keys(manifest[kind] ?? {}),
      )
    })
    const others = used.filter((name) => !/^@(?:lockstep|types)\//.test(name))
    const rows = dependencies.split('\n').map((row) => row.split('|')[1] ?? '')
    const named = rows.flatMap((packages) => found(packages, /`([^`]+)`/g))
    expect(named.toSorted()).toEqual([...new Set(others)].toSorted())
  })
})

const figures = documents
  .filter((name) => name.startsWith('docs/project/figures'))
  .map(read)
  .join('\n')

const numbersIn = (text = ''): readonly string[] => found(text, /(\d+(?:[,.]\d+)*)/g)

/** Each row of the tables with a quotient, and whether it follows from the two columns before it, within rounding. */
function ratiosIn(text: string): ReadonlyMap<string, boolean> {
  const rows = found(text, /^((?:\|.*\n)+)/gm).flatMap((table) => {
    const [head = '', , ...body] = table.trim().split('\n')
    const names = head.split('|')
    const column = names.findIndex((name) => /\b(ratio|times)\b/.test(name))
    if (column < 0) return []
    return body.map((row) => {
      const [ours = '', theirs = '', ratio = ''] = row.split('|').slice(column - 2)
      const isInverse = names[column]?.includes('sooner') === true
      return [row, isInverse ? follows(theirs, ours, ratio) : follows(ours, theirs, ratio)] as const
    })
  })
  return new Map(rows)
}

function follows(...cells: readonly [string, string, string]): boolean {
  const [dividends = [], divisors = [], ratios = []] = cells.map(numbersIn)
  const valueOf = (text = '') => Number(text.replaceAll(',', ''))
  const unitOf = (cell: string) => /[^\d\s]*(?=\s*$)/.exec(cell)?.[0]
  const isRight = (ratio: string, at: number) =>
    Math.abs(valueOf(dividends[at]) / valueOf(divisors[at]) - valueOf(ratio)) <
    0.51 / 10 ** (ratio.split('.')[1]?.length ?? 0)
  return (
    unitOf(cells[0]) === unitOf(cells[1]) &&
    dividends.length === ratios.length &&
    ratios.every(isRight)
  )
}

test('each ratio in the figures follows from the numbers beside it', () => {
  const ratios = ratiosIn(figures)
  expect(ratios.size).toBeGreaterThan(15)
  expect([...ratios].filter(([, isRight]) => !isRight)).toEqual([])
})

test.each([
  ['ratio', '1, 3 MB | 2, 4 MB | 0.50, 0.75', true],
  ['ratio | note', '2,200 | 2,315 | 1.11 | x', false],
  ['ratio', '1 s | 2 ms | 0.50', false],
  ['times sooner', '2 s | over 240 s | over 120', true],
  ['times sooner', '2 s | 240 s | 150', false],
])('under `%s`, `%s` is %s', (head, row, isRight) => {
  const table = `| | we | they | ${head} |\n|---|\n| a | ${row} |\n`
  expect([...ratiosIn(table).values()]).toEqual([isRight])
})

test.each(['README.md', 'README.zh.md'])('each headline figure of %s is in the figures', (name) => {
  const sections = read(name).split(/^## /m)
  const headline = numbersIn(sections.find((section) => section.includes('kill -9')))
  expect(headline.length).toBeGreaterThan(10)
  expect(headline.filter((one) => !numbersIn(figures).includes(one))).toEqual([])
})
