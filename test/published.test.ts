import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { installLine, withDependencies } from '../pack/tarballs.ts'
import {
  examplesOf,
  libraries,
  packedBy,
  type PublishedPackage,
  promisedBy,
  published,
} from './published.ts'

const oneLine = 'npm install git+file:///path/to/lockstep'

/** Without our command in the project, `npx lockstep` would fetch a package that is not ours. */
function leadsAstray(readme: string): boolean {
  const [before = '', after] = readme.split('npx lockstep')
  return after !== undefined && !before.includes(oneLine)
}

describe.each(published)('$name', (one) => {
  const read = (name: string): string => readFileSync(join(one.folder, name), 'utf8')

  test('has the licence, keywords, and a changelog with its version', () => {
    expect(read('LICENSE')).toBe(read('../../LICENSE'))
    expect(one.keywords?.length).toBeGreaterThan(2)
    expect(read('../../CHANGELOG.md')).toContain(`\n## ${one.version}\n`)
  })

  test('has a README with the install line, its limits, and an example if it can be imported', () => {
    expect(read('README.md')).toContain(oneLine)
    expect(read('README.md')).toContain('\n## Limits\n')
    expect(examplesOf(one).flatMap(promisedBy).length > 0).toBe(one.exports !== undefined)
  })

  test('sends nobody to the package of somebody else', () => {
    expect(leadsAstray(read('README.md'))).toBe(false)
  })

  test('takes the patches of its dependencies, and forces no peer on anybody', () => {
    const {
      dependencies,
      optionalDependencies,
      peerDependencies = {},
      peerDependenciesMeta = {},
    } = one
    const ranges = Object.entries({ ...dependencies, ...optionalDependencies, ...peerDependencies })
    expect(ranges.filter(([, range]) => !range.startsWith('^'))).toEqual([])
    expect(peerDependenciesMeta).toEqual(
      Object.fromEntries(Object.keys(peerDependencies).map((name) => [name, { optional: true }])),
    )
  })
})

test.for(libraries)('the pages of $name pack it, with what their examples import', (one) => {
  const imported = examplesOf(one)
    .join('\n')
    .matchAll(/from '@lockstep\/(\w+)/g)
  const packed = withDependencies(packedBy(one))
  expect(packed[0]).toBe(basename(one.folder))
  expect(packed).toEqual(expect.arrayContaining(Array.from(imported, ([, name]) => name)))
})

test('the ids need two more packages, and the install line quotes a path with a space', () => {
  expect(withDependencies(['idgen'])).toEqual(['idgen', 'drivers', 'process'])
  expect(installLine(['/a/b-0.1.tgz', '/我的 项目/c.tgz'])).toBe(
    'npm install /a/b-0.1.tgz "/我的 项目/c.tgz"',
  )
})

test('the playground brings what all labs need', () => {
  const { dependencies = {} } = published.find(({ name }) => name === '@lockstep/playground') ?? {}
  const peers = published.flatMap(({ peerDependencies = {} }) => Object.keys(peerDependencies))
  expect(peers).toContain('@lockstep/sim')
  // No lab needs the drivers of databases.
  expect(peers.filter((name) => !(name in dependencies))).toEqual(['mysql2', 'pg'])
})

describe('the all-in-one package', () => {
  const root = JSON.parse(
    readFileSync(join(import.meta.dirname, '../package.json'), 'utf8'),
  ) as PublishedPackage
  const staged = `dist/${root.version}/packages`

  test('has the version of the packages', () => {
    expect(new Set(published.map(({ version }) => version))).toEqual(new Set([root.version]))
  })

  // npm reads the committed manifest of a git dependency, so the build cannot fill these in.
  test('depends on each package, and on exactly what they depend on', () => {
    const linesOf = (ranges: object = {}): readonly string[] =>
      Object.entries(ranges).map(([name, range]) => `${name} ${String(range)}`)
    const foreign = (kind: 'dependencies' | 'optionalDependencies'): readonly string[] =>
      published
        .flatMap((one) => linesOf(one[kind]))
        .filter((line) => !line.startsWith('@lockstep/'))
    const own = published.map(
      ({ name, folder }) =>
        `${name} file:../../node_modules/lockstep/${staged}/${basename(folder)}`,
    )
    expect(new Set(linesOf(root.dependencies))).toEqual(
      new Set([...own, ...foreign('dependencies')]),
    )
    expect(new Set(linesOf(root.optionalDependencies))).toEqual(
      new Set(foreign('optionalDependencies')),
    )
  })

  test('tells pnpm to skip the links, and npm to make them', () => {
    expect(root).toMatchObject({
      bundleDependencies: [],
      bundledDependencies: published.map(({ name }) => name).toSorted(),
    })
  })

  test('exports each entry point of each package as a subpath, and each file by its path', () => {
    const subpaths = published.flatMap(({ folder, exports = {} }) =>
      Object.entries(exports).flatMap(([path, target]) => {
        const file = typeof target === 'string' ? target : target?.default
        const name = basename(folder)
        return file ? [[`./${name}${path.slice(1)}`, `./${staged}/${name}${file.slice(1)}`]] : []
      }),
    )
    expect(root.exports).toEqual({
      ...Object.fromEntries(subpaths),
      './cli/*': `./${staged}/cli/*`,
      './dist/packages/*': `./${staged}/*`,
      './*': './*',
    })
  })
})

test('a command before its installation is found', () => {
  expect(leadsAstray(`npx lockstep play, after ${oneLine}`)).toBe(true)
  expect(leadsAstray(`${oneLine}, then npx lockstep play`)).toBe(false)
})

// npm lets a later entry take back an earlier negation.
test.for(published)('$name lists the files that it leaves out last', ({ files }) => {
  const negations = files.filter((entry) => entry.startsWith('!'))
  expect(files.slice(files.length - negations.length)).toEqual(negations)
})
