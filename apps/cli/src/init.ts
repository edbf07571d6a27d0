import { cp, mkdir, readdir, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import type { Command } from 'commander'
import { printLine } from './terminal/output.ts'
import { shellWord } from './terminal/shell-word.ts'
import { UsageError } from './terminal/usage.ts'

export function addInit(program: Command): void {
  program
    .command('init')
    .description(
      "Copies the shop's three services into your project, as the beginning of your own application.",
    )
    .argument('<directory>', 'a new or empty folder in a project that has installed Lockstep')
    .addHelpText('after', '\nExample:\n  lockstep init shop')
    .action(init)
}

/** What only the simulator or this repository needs. */
const leftOut: readonly string[] = ['lab', 'shop-context.ts', 'tsconfig.json']

const files = {
  'package.json': { private: true, type: 'module' },
  'tsconfig.json': {
    compilerOptions: {
      strict: true,
      target: 'es2023',
      lib: ['es2023', 'esnext.disposable'],
      module: 'nodenext',
      types: ['node'],
      rewriteRelativeImportExtensions: true,
      skipLibCheck: true,
      rootDir: 'src',
      outDir: 'dist',
    },
    include: ['src'],
  },
}

async function init(directory: string): Promise<void> {
  const entries = await mkdir(directory, { recursive: true })
    .then(() => readdir(directory))
    .catch((error: Error) => Promise.reject(new UsageError(`${directory}: ${error.message}`)))
  if (entries.length > 0) throw new UsageError(`${directory} is not empty. Name a new folder.`)
  const shop = dirname(createRequire(import.meta.url).resolve('@lockstep/shop/package.json'))
  const filter = (path: string): boolean => !leftOut.includes(basename(path))
  await cp(join(shop, 'src'), join(directory, 'src'), { recursive: true, filter })
  for (const [name, content] of Object.entries(files))
    await writeFile(join(directory, name), `${JSON.stringify(content, undefined, 2)}\n`)
  printLine(`The shop is in ${directory}. To build and start it:\n`)
  printLine('  npm install @electric-sql/pglite')
  printLine(
    '  npm install --save-dev typescript @types/node @types/pg @types/node-zookeeper-client',
  )
  printLine(`  npx tsc -p ${shellWord(directory)}`)
  printLine(`  node ${shellWord(join(directory, 'dist/node/main.js'))}`)
}
