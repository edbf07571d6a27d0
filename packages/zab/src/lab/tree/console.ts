import { consoleWords, type Label, withResult } from '@lockstep/sim'
import { violatedPathRule } from '../../tree/path.ts'
import { english } from './english.ts'
import type { TreeLabOp, TreeLabValue } from './work.ts'

/** How each line is typed, and how many words follow the verb. */
const usages = {
  create: ['create PATH DATA', 2],
  alive: [{ say: 'usage-alive' }, 2],
  set: ['set PATH DATA', 2],
  delete: ['delete PATH', 1],
  get: ['get PATH', 1],
  watch: ['watch PATH', 1],
  latest: ['latest PATH', 1],
  synced: ['synced PATH', 1],
  sync: ['sync', 0],
} as const

/** Examples of lines that the console understands. */
export const consoleExamples: readonly string[] = [
  'create /a 1',
  'alive /b 1',
  'set /a 2',
  'get /a',
  'watch /a',
  'latest /a',
  'sync',
  'synced /a',
  'delete /a',
]

/** The help text of each command. */
export const consoleVerbs: Readonly<Record<keyof typeof usages, string>> = {
  create: 'creates a persistent znode',
  alive: 'creates an ephemeral znode, which ends with this session',
  set: 'writes the data of a znode',
  delete: "deletes a znode; 'rm' does the same",
  get: "reads from this client's server, which may lag",
  watch: 'reads, and sets a watch',
  latest: 'reads the newest data (a linearizable read)',
  synced: 'syncs, and then reads',
  sync: "waits until this client's server has caught up with the leader",
}

/**
 * Parses a line such as `set /a 2`.
 *
 * @throws {Error} when the line cannot be read. Its text says how to correct the line.
 */
export function parseOperation(line: string): TreeLabOp {
  const [typed = '', ...words] = consoleWords(line)
  const verb = typed === 'rm' ? 'delete' : typed
  if (!isVerb(verb)) {
    throw english.error({ say: 'no-such-verb', verb, examples: consoleExamples })
  }
  const [usage, arity] = usages[verb]
  if (words.length !== arity) throw english.error({ say: 'bad-usage', usage })
  if (verb === 'sync') return { type: verb }
  const [path = '', data = ''] = words
  const problem = violatedPathRule(path)
  if (problem !== undefined) throw english.error(problem)
  if (verb === 'set') return { type: verb, path, data }
  if (verb === 'create' || verb === 'alive') {
    return { type: 'create', path, data, ephemeral: verb === 'alive' }
  }
  return { type: verb, path }
}

function isVerb(word: string): word is keyof typeof usages {
  return Object.hasOwn(usages, word)
}

/** How ZooKeeper's own shell spells them. */
const commands: Readonly<Partial<Record<TreeLabOp['type'], string>>> = {
  watch: 'get -w',
  synced: 'sync + get',
}

/** An operation as text, with its result once that is known: 'set /a = 2', 'get /a → 2'. */
export function reportOperation(op: TreeLabOp, value?: TreeLabValue): Label {
  if (op.type === 'sync') return op.type
  const verb = op.type === 'create' && op.ephemeral ? 'create -e' : (commands[op.type] ?? op.type)
  const request =
    'data' in op && op.data !== '' ? `${verb} ${op.path} = ${op.data}` : `${verb} ${op.path}`
  if (value === undefined) return request
  const result = value.refused === null ? value.node?.data : { say: `op-${value.refused}` }
  const label = result === undefined ? request : withResult(request, result)
  return value.events.length > 0 ? { say: 'op-after-event', op: label } : label
}
