/** The histories on which Porcupine and our checker are compared: Porcupine's own test data, and generated ones. */
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { AppendOp, KvValue } from '@lockstep/check'
import { generateHistory, seededDraws, type Workload } from '@lockstep/check/internal'
import type { History, HistoryEvent } from '@lockstep/process'

type Event = HistoryEvent<AppendOp, KvValue>

/** Our model. A plain one has only what a model of Porcupine has too. */
export type ModelName = 'keyValue' | 'keyValueWithAppend' | 'plain'

export interface HistorySet {
  readonly name: string
  readonly models: readonly ModelName[]
  readonly histories: readonly History<AppendOp, KvValue>[]
}

/** One line of a file, apart from its time. */
interface Line {
  readonly process: string
  readonly type: string
  readonly op: AppendOp
  readonly value: KvValue
}

const base: Workload = {
  clients: 16,
  operations: 100_000,
  keys: 1_000,
  values: 1_000,
  delayMax: 1_000,
  unknownShare: 0,
}

/** `testData` is the folder `test_data` of Porcupine's module. */
export async function historySets(testData: string): Promise<readonly HistorySet[]> {
  const read = async (folder: string, parse: (text: string) => Line): Promise<Event[][]> => {
    const names = (await readdir(join(testData, folder))).sort()
    const texts = await Promise.all(
      names.map((one) => readFile(join(testData, folder, one), 'utf8')),
    )
    const files = texts.map((text) => text.split('\n').filter((line) => line.trim() !== ''))
    return files.filter(({ length }) => length > 0).map((lines) => eventsOf(lines.map(parse)))
  }
  const generated = (name: string, changes: Partial<Workload>): HistorySet => ({
    name,
    models: ['keyValue', 'plain'],
    histories: [generateHistory({ ...base, ...changes }, seededDraws())],
  })
  return [
    {
      name: "Jepsen's runs of etcd",
      models: ['keyValue', 'plain'],
      histories: await read('jepsen', jepsenLine),
    },
    {
      name: 'a store with append',
      models: ['keyValueWithAppend', 'plain'],
      histories: await read('kv', appendLine),
    },
    generated('100,000 operations, 16 clients, 1,000 keys', {}),
    generated('20,000 operations, 8 clients, 1 key', { operations: 20_000, clients: 8, keys: 1 }),
    generated('2,000 operations, 8 clients, 4 keys, 3 % unknown', {
      operations: 2_000,
      clients: 8,
      keys: 4,
      unknownShare: 0.03,
    }),
    generated('20,000 operations, 64 clients, 1 key', { operations: 20_000, clients: 64, keys: 1 }),
  ]
}

/** A line's position is its time, and an operation's id is the position of its call. */
function eventsOf(lines: readonly Line[]): Event[] {
  const open = new Map<string, number>()
  return lines.map(({ process: client, type, op, value }, at): Event => {
    if (type === 'invoke') open.set(client, at)
    const event = { at, client, id: open.get(client) ?? -1 }
    if (type === 'invoke') return { ...event, type, op }
    return type === 'ok' ? { ...event, type, value } : { ...event, type: 'info', why: 'timed out' }
  })
}

/** Such as `INFO  jepsen.util - 3 :invoke :cas [1 2]`. A cas that fails has found another value. */
function jepsenLine(text: string): Line {
  const [process = '', type = '', name, first = '', to = ''] =
    text.slice(text.indexOf(' - ')).match(/\w[\w-]*/g) ?? []
  const key = 'register'
  const value = first === 'nil' ? null : first
  if (name === 'read')
    return { process, type, op: { type: 'get', key }, value: { type: 'value', value } }
  if (name === 'write')
    return { process, type, op: { type: 'put', key, value: first }, value: { type: 'done' } }
  return {
    process,
    type: type === 'fail' ? 'ok' : type,
    op: { type: 'cas', key, from: value, to },
    value: { type: 'swapped', swapped: type === 'ok' },
  }
}

/** Such as `{:process 9, :type :invoke, :f :append, :key "0", :value "x"}`. A key without a value reads as empty. */
function appendLine(text: string): Line {
  const [, process = '', type = '', name, key = '', value = ''] =
    /:process (\d+), :type :(\w+), :f :(\w+), :key "(.*?)", :value (?:"(.*)"|nil)/.exec(text) ?? []
  if (name === 'get')
    return {
      process,
      type,
      op: { type: name, key },
      value: { type: 'value', value: value || null },
    }
  const op = { type: name === 'put' ? 'put' : 'append', key, value } as const
  return { process, type, op, value: { type: 'done' } }
}
