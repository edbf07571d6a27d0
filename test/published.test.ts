import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { examplesOf, promisedBy, published } from './published.ts'

/** Without our command in the project, `npx lockstep` would fetch a package that is not ours. */
function leadsAstray(readme: string): boolean {
  const [before = '', after] = readme.split('npx lockstep')
  return after !== undefined && !before.includes('npm install DIR/lockstep-')
}

describe.each(published)('$name', (one) => {
  const read = (name: string): string => readFileSync(join(one.folder, name), 'utf8')

  test('has the licence, keywords, and a changelog with its version', () => {
    expect(read('LICENSE')).toBe(read('../../LICENSE'))
    expect(one.keywords?.length).toBeGreaterThan(2)
    expect(read('CHANGELOG.md')).toContain(`\n## ${one.version}\n`)
  })

  test('has a README with its limits, and an example if it can be imported', () => {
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

test('the playground brings what all labs need', () => {
  const { dependencies = {} } = published.find(({ name }) => name === '@lockstep/playground') ?? {}
  const peers = published.flatMap(({ peerDependencies = {} }) => Object.keys(peerDependencies))
  expect(peers).toContain('@lockstep/sim')
  // No lab needs the drivers of databases.
  expect(peers.filter((name) => !(name in dependencies))).toEqual(['mysql2', 'pg'])
})

test('a command before its installation is found', () => {
  expect(leadsAstray('npx lockstep play, after npm install DIR/lockstep-*.tgz')).toBe(true)
  expect(leadsAstray('npm install DIR/lockstep-*.tgz, then npx lockstep play')).toBe(false)
})
