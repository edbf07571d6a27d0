/** Builds and packs libraries with all that they need, and prints the line that installs them: `npm run pack:library`. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { installLine, libraries, packLibraries, withDependencies } from './tarballs.ts'

const root = join(import.meta.dirname, '..')
const names = process.argv.slice(2).map((name) => name.replace(/^@lockstep\//, ''))
const unknown = names.find((name) => !libraries.has(name))
if (names.length === 0 || unknown !== undefined) {
  if (unknown !== undefined) console.error(`There is no library '${unknown}'.`)
  console.error('usage: npm run pack:library -- NAME…')
  console.error(`The libraries are ${[...libraries.keys()].join(', ')}.`)
  process.exit(2)
}

const filters = names.map((name) => `--filter=@lockstep/${name}`)
const build = ['pack/turbo.js', 'run', 'build', '--output-logs=errors-only', ...filters]
const { status } = spawnSync(process.execPath, build, { cwd: root, stdio: 'inherit' })
if (status !== 0) process.exit(status ?? 1)

const tarballs = await packLibraries(withDependencies(names), join(root, 'dist/tarballs'))
console.log(`Run this in your project, unless it has the package lockstep, which includes these.
For 'pnpm add' and 'yarn add', see 'Single packages' in docs/start/installing.md.
`)
console.log(installLine(tarballs))
