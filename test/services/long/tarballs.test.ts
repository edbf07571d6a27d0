import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { globSync } from 'node:fs'
import { appendFile, readFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { hasMaven, temporaryDirectory } from '@lockstep/servers'
import { publint } from 'publint'
import { build } from 'vite'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { entryPointsOf, examplesOf, libraries, promisedBy, published } from '../../published.ts'
import { OutsideProject, outputOf, pack, packAllInOne, tarballIn } from '../outside-project.ts'

const directory = await temporaryDirectory('lockstep-tarballs-')
const project = new OutsideProject(join(directory.path, 'all'))
const entryPoints = libraries.flatMap(entryPointsOf)

beforeAll(async () => {
  const [tarball] = await Promise.all([packAllInOne(directory.path), pack(directory.path)])
  await project.installAllInOne(tarball, [
    'typescript',
    '@types/node',
    '@types/pg',
    '@types/node-zookeeper-client',
    '@electric-sql/pglite',
  ])
}, 1_200_000)

afterAll(() => directory.remove())

/** Checks the types of files, and those of all packages that they import. */
function typeErrorsOf(...files: readonly string[]): Promise<string> {
  const strict = ['--strict', '--exactOptionalPropertyTypes', '--noUncheckedIndexedAccess']
  const ofNode = ['--module', 'nodenext', '--target', 'esnext', '--types', 'node']
  return project.run('node_modules/.bin/tsc', '--noEmit', ...strict, ...ofNode, ...files)
}

test.each(published)('publint finds no fault in the tarball of $name', async (one) => {
  const { buffer: tarball } = new Uint8Array(await readFile(tarballIn(directory.path, one)))
  const { messages } = await publint({ pack: { tarball }, strict: true, level: 'error' })
  expect(messages).toEqual([])
})

describe('the all-in-one tarball', () => {
  test("identifies a campaign's lab also by the libraries that it imports", async () => {
    const code =
      "import('lockstep/cli/dist/campaign/lab-code.js').then(({ labCodeOf }) => console.log(labCodeOf('raft').hash))"
    const hash = () =>
      project.run(process.execPath, '--experimental-import-meta-resolve', '-e', code)
    const before = await hash()
    await appendFile(join(project.path, 'node_modules/@lockstep/raft/dist/core/rules.js'), '\n')
    expect(await hash()).not.toBe(before)
  })

  test.each(published)('has the same files as the tarball of $name', async (one) => {
    const own = await project.run('tar', '--list', '--file', tarballIn(directory.path, one))
    const folder = join('node_modules', one.name)
    const copied = await project.run('find', '-H', folder, '-type', 'f', '-printf', 'package/%P\n')
    const files = copied.split('\n').filter((path) => !path.includes('.reexport.'))
    expect(files.toSorted()).toEqual(own.split('\n').toSorted())
  })
})

describe('every entry point', () => {
  test('has types that a strict compiler accepts, by both names', async () => {
    const names = entryPoints.flatMap((name) => [name, name.slice(1)])
    const lines = names.map((name, i) => `export * as entry${i} from '${name}'`)
    expect(await typeErrorsOf(await project.write('all.ts', lines.join('\n')))).toBe('')
  })

  test('has the same classes by both names', async () => {
    const code = `import { Ulid } from '@lockstep/idgen'
      export const ids: import('lockstep/idgen').Ulid = new Ulid()`
    expect(await typeErrorsOf(await project.write('same.ts', code))).toBe('')
  })

  test('has types that refuse a planted mistake', async () => {
    const code =
      "import { Ulid } from '@lockstep/idgen'\nexport const id: number = new Ulid().nextSync()"
    await expect(typeErrorsOf(await project.write('wrong.ts', code))).rejects.toThrow('TS2322')
  })
})

const promising = published.flatMap((one) =>
  examplesOf(one).flatMap((code, place) =>
    promisedBy(code).length > 0 ? [{ ...one, code, place }] : [],
  ),
)

describe('the examples in the READMEs', () => {
  const fileOf = ({ folder, place }: (typeof promising)[number], name = 'example.ts'): string =>
    join(`${basename(folder)}-${place}`, name)

  beforeAll(async () => {
    for (const one of promising) {
      // An example may need other files. Such a file has its name in its first line.
      for (const code of examplesOf(one)) {
        const [, name] = /^\/\/ ([\w-]+\.ts)\n/.exec(code) ?? []
        if (name !== undefined) await project.write(fileOf(one, name), code)
      }
      await project.write(fileOf(one), one.code)
    }
  })

  test('have types that a strict compiler accepts', async () => {
    const files = promising.map((one) => fileOf(one))
    expect(await typeErrorsOf('--skipLibCheck', '--allowImportingTsExtensions', ...files)).toBe('')
  })

  test.each(promising)('example $place of $name does what it says', async (one) => {
    const file = join(project.path, fileOf(one))
    const printed = await outputOf(dirname(file), process.execPath, [file])
    expect(printed.split('\n')).toEqual(promisedBy(one.code))
  })
})

test('the copied shop compiles strictly without a cast, and sells', async () => {
  const printed = await project.run(
    process.execPath,
    'node_modules/.bin/lockstep',
    'init',
    'my shop',
  )
  expect(printed).toContain("npx tsc -p 'my shop'")
  expect(await project.run('node_modules/.bin/tsc', '-p', 'my shop')).toBe('')
  const sources = globSync(join(project.path, 'my shop/src/**/*.ts'))
  const code = (await Promise.all(sources.map((path) => readFile(path, 'utf8')))).join('\n')
  const statements = code.replaceAll(/\/\*[^]*?\*\/|\/\/.*|`[^`]*`|'.*?'|^import .*/gm, '')
  expect(statements).not.toMatch(/\bas\b|\bany\b|\w!\./)

  const shop = spawn(process.execPath, ['my shop/dist/node/main.js'], { cwd: project.path })
  const closed = once(shop, 'close')
  onTestFinished(async () => {
    shop.kill('SIGKILL')
    await closed
  })
  let output = ''
  for (const stream of [shop.stdout, shop.stderr]) stream.on('data', (text) => (output += text))
  await expect.poll(() => output, { timeout: 100_000 }).toMatch(/page: \S+\n/)
  const response = await fetch(`${/page: (\S+)/.exec(output)?.[1]}/orders`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: '{ "buyer": 1 }',
  })
  expect(await response.json()).toMatchObject({ is: 'placed' })
  await expect(
    project.run(process.execPath, 'node_modules/.bin/lockstep', 'init', 'my shop'),
  ).rejects.toThrow('not empty')
})

test.for([
  ['stand-ins', ['--stand-ins'], ['RedisLock.java', 'support/Server.java']],
  ['boot', [], ['pom.xml', 'src/main/java/sale/design/RedisLock.java']],
] as const)('a design of the sale is copied for %s', async ([folder, more, names], { skip }) => {
  skip(folder === 'boot' && !hasMaven())
  const flags = ['--example', folder, '--design', 'redis-lock', ...more]
  await project.run(process.execPath, 'node_modules/.bin/lockstep', 'race', ...flags)
  for (const name of [...names, 'schema.sql'])
    expect(await readFile(join(project.path, folder, name), 'utf8')).not.toBe('')
})

describe('what only labs need is not installed', () => {
  test('with the locks, which say what a fence lacks', async () => {
    const locks = new OutsideProject(join(directory.path, 'locks'))
    await locks.install(published.filter(({ name }) => /\/(drivers|lock|process)$/.test(name)))
    const installed = (await locks.run('npm', 'ls', '--all', '--parseable')).split('\n')
    expect(installed.map((path) => basename(path))).toEqual(['locks', 'drivers', 'lock', 'process'])
    const open = "require('@lockstep/lock/node').HttpFence.open({ directory: 'fence' })"
    await expect(locks.run(process.execPath, '-e', open)).rejects.toThrow('install that package')
  })

  test('with the libraries, which load without it', async () => {
    const lean = new OutsideProject(join(directory.path, 'lean'))
    const forLabs = /\/(sim|check|cluster|maelstrom|shop)$/
    const needed = libraries.filter(({ name }) => !forLabs.test(name))
    await lean.install(needed)
    const load = (names: readonly string[]): Promise<string> =>
      lean.run(process.execPath, '-e', 'process.argv.slice(1).forEach(require)', ...names)
    await load(needed.flatMap(entryPointsOf).filter((name) => !/(lab|testing)$/.test(name)))
    await expect(load(['@lockstep/raft/lab'])).rejects.toThrow('Cannot find package')
  })
})

describe("the counter service in Raft's manual", () => {
  const code =
    published
      .flatMap((one) => (one.name === '@lockstep/raft' ? examplesOf(one) : []))
      .find((example) => example.startsWith('// service.ts')) ?? ''

  test('has types that a strict compiler accepts', async () => {
    expect(code).toContain('startRaft')
    expect(await typeErrorsOf('--skipLibCheck', await project.write('service.ts', code))).toBe('')
  })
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
    { name: 'uuidv7', from: 'idgen' },
    { name: 'EventBus', from: 'patterns' },
    { name: 'redisLocks', from: 'lock' },
    { name: 'ApplicationContext', from: 'framework/ioc' },
    { name: 'Snowflake', from: 'idgen' },
    { name: 'judgeLinearizable', from: 'check' },
    { name: 'run', from: 'sim' },
    { name: 'raftLab', from: 'raft/lab' },
  ])('can have $name', async ({ name, from }) => {
    expect(await bundled(name, from)).toContain(name)
  })

  test('cannot have the host, which needs Node', async () => {
    await expect(bundled('startNode', 'host')).rejects.toThrow('needs node:')
  })
})
