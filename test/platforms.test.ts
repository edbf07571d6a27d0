/** What differs on Windows is done in one place, `packages/process/src/node`. */
import { expect, test } from 'vitest'
import { read } from './sources.ts'

interface Rule {
  /** Finds a direct use in a file's source. */
  readonly finds: RegExp
  readonly instead: string
  /** The beginnings of the paths that may do it, each with the reason. */
  readonly except: Readonly<Record<string, string>>
}

/** A named import of one of these functions of `fs`, or a call of it on the module. */
const ofFs = (names: string): RegExp =>
  new RegExp(
    `import [^{'}]*\\{[^}]*\\b(${names})\\b[^}]*\\} from '(node:)?fs(/promises)?'|\\b(fs|promises)\\.(${names})\\(`,
  )

const ownNode = 'starts this Node on a file of ours'
const rules = {
  commands: {
    finds: /(import (?!type )[^']*|import\(|require\()'(node:)?child_process'/,
    instead: 'startCommand',
    except: {
      'apps/bench/src/campaigns/worker-speed.ts': ownNode,
      'apps/bench/src/checkers/checkers.ts': ownNode,
      'apps/bench/src/side.ts': ownNode,
      'apps/bench/src/transactions/services.ts': ownNode,
      'apps/cli/bin/from-source.js': ownNode,
      'apps/cli/src/idgen/checking/check.ts': ownNode,
      'apps/playground/src/page/recorder/plugin.ts': ownNode,
      'apps/playground/src/page/split/plugin.ts': ownNode,
      'pack/library.ts': ownNode,
      'pack/prepare.js': ownNode,
      'pack/tarballs.ts': "starts this Node on npm's script",
      'packages/cluster/src/node-process.ts': ownNode,
      'packages/race/src/service/reaped-cleanup.ts': ownNode,
      'packages/race/src/stores/mysql/throwaway.ts': 'mysqld, which is no batch file',
      'apps/cli/src/lock/job.ts': '/bin/sh, not on Windows',
      'packages/cluster/src/resumer.ts': '/bin/sh, not on Windows',
      'apps/cli/src/lock/processes.ts': 'ps, not on Windows',
      'packages/maelstrom/src/children/pipes.ts': 'mkfifo, only on Linux',
      'packages/race/src/processes/unix-peers.ts': 'ss, only on Linux',
      'packages/race/src/source/jvm.ts': 'jcmd, only on Linux',
      'apps/cli/src/version.ts': 'git, which is no batch file, with fixed arguments',
      'extras/install.ts': 'a fixed command line for a shell',
      'pack/version.ts': 'fixed command lines for a shell',
    },
  },
  renames: { finds: ofFs('rename|renameSync'), instead: 'rename', except: {} },
  removals: {
    finds: ofFs('rm|unlink'),
    instead: 'removeFile or removeTree',
    except: {
      'apps/playground/tools/explanations/': 'a step of the build',
      'apps/site/src/api.ts': 'a step of the build',
      'extras/install.ts': 'a leftover costs only disk space',
      'pack/': 'a step of the build',
      'apps/playground/src/live/directory.ts': 'retries on every system, while nodes still write',
      'packages/host/src/wal/lock.ts': 'a link, not on Windows',
    },
  },
  // On Windows, early releases of Node 24 crash in these, or do nothing, if the path is not ASCII.
  'rmSync and cpSync': { finds: ofFs('rmSync|cpSync'), instead: 'removeTree or cp', except: {} },
} as const satisfies Record<string, Rule>

/** The servers for tests need Linux. */
const isExempt = (path: string): boolean => /^packages\/(process\/src\/node|servers)\//.test(path)
const sources = read(
  '{packages,apps}/*/{src,lab,bin,tools}/**/*.{ts,tsx,js}',
  '{extras,pack}/*.{ts,js}',
).filter(({ path }) => !isExempt(path))

test.for<[string, Rule]>(Object.entries(rules))('%s go one way', ([, rule]) => {
  const users = sources.filter(({ source }) => rule.finds.test(source)).map(({ path }) => path)
  const excepted = Object.keys(rule.except)
  expect(
    users.filter((path) => !excepted.some((start) => path.startsWith(start))),
    `use ${rule.instead}; see packages/process/src/node`,
  ).toEqual([])
  expect(
    excepted.filter((start) => !users.some((path) => path.startsWith(start))),
    'these need no exception',
  ).toEqual([])
})

test('neither a test nor a script calls rmSync or cpSync', () => {
  const others = read(
    '{packages,apps}/*/{test/**/*.ts,package.json}',
    'test/**/*.ts',
    'package.json',
  )
  const users = others.filter(({ source }) => rules['rmSync and cpSync'].finds.test(source))
  expect(users.map(({ path }) => path)).toEqual([])
})

test.for<readonly [keyof typeof rules, string, boolean]>([
  ['commands', "import { type ChildProcess, spawn } from 'node:child_process'", true],
  ['commands', "const { exec } = await import('child_process')", true],
  ['commands', "import type { ChildProcess } from 'node:child_process'", false],
  ['renames', "import {\n  open,\n  rename as move,\n} from 'node:fs/promises'", true],
  ['renames', 'fs.renameSync(a, b)', true],
  ['renames', "import { rename } from '@lockstep/process/internal/node'", false],
])('among %s, %j is a direct use: %s', ([name, source, isFound]) => {
  expect(rules[name].finds.test(source)).toBe(isFound)
})
