import { basename, dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { temporaryDirectory } from '@lockstep/servers'
import { build } from 'vite'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { entryPointsOf, examplesOf, promisedBy, published } from '../published.ts'
import { OutsideProject, outputOf, pack } from './outside-project.ts'

const directory = await temporaryDirectory('lockstep-tarballs-')
const project = new OutsideProject(join(directory.path, 'all'))
const libraries = published.filter(({ folder }) => basename(dirname(folder)) === 'packages')
const entryPoints = libraries.flatMap(entryPointsOf)
/** The Node that runs npm. It may be older than the Node of our tools. */
const machineNode = process.env['npm_node_execpath'] ?? process.execPath

beforeAll(async () => {
  await pack(directory.path)
  await project.install(published, ['typescript', '@types/node', '@electric-sql/pglite'])
}, 600_000)

afterAll(() => directory.remove())

/** Checks the types of files, and those of all packages that they import. */
function typeErrorsOf(...files: readonly string[]): Promise<string> {
  const strict = ['--strict', '--exactOptionalPropertyTypes', '--noUncheckedIndexedAccess']
  const ofNode = ['--module', 'nodenext', '--target', 'esnext', '--types', 'node']
  return project.run('node_modules/.bin/tsc', '--noEmit', ...strict, ...ofNode, ...files)
}

describe('every entry point', () => {
  test.each([
    ['module', 'await import'],
    ['commonjs', 'require'],
  ])('loads in a program of the type %s', async (type, load) => {
    const code = `for (const name of process.argv.slice(1)) if (${load}(name)) console.log(name)`
    const loaded = await project.run(
      machineNode,
      `--input-type=${type}`,
      '-e',
      code,
      ...entryPoints,
    )
    expect(loaded.split('\n')).toEqual(entryPoints)
  })

  test('has types that a strict compiler accepts', async () => {
    const lines = entryPoints.map((name, i) => `export * as entry${i} from '${name}'`)
    expect(await typeErrorsOf(await project.write('all.ts', lines.join('\n')))).toBe('')
  })

  test('has types that refuse a planted mistake', async () => {
    const code =
      "import { Ulid } from '@lockstep/idgen'\nexport const id: number = new Ulid().nextSync()"
    await expect(typeErrorsOf(await project.write('wrong.ts', code))).rejects.toThrow('TS2322')
  })
})

test.each(libraries)('the README of $name has an example that does what it says', async (one) => {
  const folder = basename(one.folder)
  const examples = examplesOf(one)
  // An example may need other files. Such a file has its name in its first line.
  for (const code of examples) {
    const [, name] = /^\/\/ ([\w-]+\.ts)\n/.exec(code) ?? []
    if (name !== undefined) await project.write(join(folder, name), code)
  }
  const example = examples.find((code) => promisedBy(code).length > 0) ?? ''
  const file = await project.write(join(folder, 'example.ts'), example)
  expect(await typeErrorsOf('--skipLibCheck', '--allowImportingTsExtensions', file)).toBe('')
  const printed = await outputOf(dirname(file), process.execPath, [file])
  expect(printed.split('\n')).toEqual(promisedBy(example))
})

describe('a bundle for browsers', () => {
  /** Throws if the code needs a module of Node. */
  async function bundled(name: string, from: string): Promise<string> {
    const entry = await project.write(`${name}.js`, `export { ${name} } from '@lockstep/${from}'`)
    const built = await build({
      root: project.path,
      configFile: false,
      logLevel: 'silent',
      build: {
        write: false,
        lib: { entry, name: 'bundle', fileName: 'bundle', formats: ['iife'] },
        rolldownOptions: {
          external: (id) => {
            if (id.startsWith('node:')) throw new Error(`${name} needs ${id}`)
          },
        },
      },
    })
    return [built]
      .flat()
      .map((one) => ('output' in one ? one.output[0].code : ''))
      .join('')
  }

  test.each([
    { name: 'UuidV7', from: 'idgen', bytesMax: 2_000 },
    { name: 'Snowflake', from: 'idgen', bytesMax: 7_000 },
    { name: 'judgeLinearizable', from: 'check', bytesMax: 8_000 },
    { name: 'run', from: 'sim', bytesMax: 16_000 },
    { name: 'raftLab', from: 'raft/lab', bytesMax: 160_000 },
  ])('has $name in $bytesMax bytes, compressed', async ({ name, from, bytesMax }) => {
    const code = await bundled(name, from)
    expect(code).toContain(name)
    expect(gzipSync(code).length).toBeLessThanOrEqual(bytesMax)
  })

  test('cannot have the host, which needs Node', async () => {
    await expect(bundled('startNode', 'host')).rejects.toThrow('needs node:')
  })
})
