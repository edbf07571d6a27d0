/** Runs the tests that a branch can break: `npm run test:changed -- [BASE]`. The base is `main` by default. */
import { execFileSync, spawnSync } from 'node:child_process'
import { read } from '../sources.ts'
import { affectedBy, workspaces } from './affected.ts'

function git(...args: readonly string[]): readonly string[] {
  const { status, stdout, stderr } = spawnSync('git', args, { encoding: 'utf8' })
  if (status !== 0) {
    console.error(`usage: npm run test:changed -- [BASE], in a git checkout\n${stderr}`)
    process.exit(2)
  }
  return stdout.split('\0').filter((file) => file !== '')
}

/** Runs npm, and remembers a failure for the exit code. */
function npm(...args: readonly string[]): void {
  try {
    execFileSync(process.execPath, [process.env['npm_execpath'] ?? '', ...args], {
      stdio: 'inherit',
    })
  } catch {
    process.exitCode = 1
  }
}

const base = process.argv[2] ?? 'main'
const files = [
  ...git('diff', '-z', '--name-only', '--no-renames', '--merge-base', base, '--'),
  ...git('ls-files', '-z', '--others', '--exclude-standard'),
]
if (files.length === 0) {
  console.log(`Nothing differs from ${base}, so no test ran.`)
  process.exit(0)
}
const { folders, isRepository } = affectedBy(files, workspaces())
console.log(`Changes since ${base} affect: ${[...folders, 'test'].join(', ')}`)

// Vitest matches a filter anywhere in a path, so the tests at the root are named one by one.
const filters = folders.map((folder) => `${folder}/`)
const atRoot = read('test/**/*.test.ts').map(({ path }) => path)
npm('exec', '--', 'vitest', 'run', ...filters, ...atRoot)
const services = [...filters, ...(isRepository ? atRoot : [])]
if (services.length > 0) npm('run', 'test:services', '--', '--passWithNoTests', ...services)
if (files.some((file) => file.startsWith('apps/playground/'))) npm('run', 'test:browser')
