/** `npm run pack:library`, as far as it needs no build and no registry. */
import { spawnSync } from 'node:child_process'
import { mkdtempDisposable, readFile, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { libraries, packLibraries } from '../pack/tarballs.ts'

test.for([
  { what: 'no name', names: [] },
  { what: 'an unknown name', names: ['idgen', 'nothing'] },
  { what: 'a private package', names: ['testing'] },
])('$what fails with the usage', ({ names }) => {
  const script = join(import.meta.dirname, '../pack/library.ts')
  expect(spawnSync(process.execPath, [script, ...names], { encoding: 'utf8' })).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining('usage: npm run pack:library'),
  })
})

test('a tarball names our libraries as peers, and depends only on those of others', async () => {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'lockstep-tarballs-'))
  // In the place of a tarball, this npm leaves only the manifest.
  const npm = join(folder.path, 'npm.cjs')
  await writeFile(
    npm,
    `require('node:fs').copyFileSync('raft/package.json', __dirname + '/raft.json')
    console.log('raft.json')`,
  )
  vi.stubEnv('npm_execpath', npm)
  onTestFinished(() => void vi.unstubAllEnvs())

  const [path = ''] = await packLibraries(['raft'], folder.path)
  const { dependencies, peerDependencies } = JSON.parse(await readFile(path, 'utf8'))
  expect(Object.keys(dependencies)).toEqual(['protobufjs'])
  expect(peerDependencies).toMatchObject({
    ...libraries.get('raft')?.peerDependencies,
    '@lockstep/host': expect.any(String),
    '@lockstep/process': expect.any(String),
  })
})
