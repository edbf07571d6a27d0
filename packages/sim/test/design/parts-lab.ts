import { judgeLinearizable, sequential } from '@lockstep/check'
import { type Context, type Message, type Process, type Reply, worded } from '@lockstep/process'
import { defineLab, fixedOperations, type Lab, paced } from '@lockstep/sim'
import * as v from 'valibot'

type Op = { readonly type: 'add' } | { readonly type: 'read' }

const configSchema = v.strictObject({
  store: v.picklist(['memory', 'disk']),
  sync: v.boolean(),
  spare: v.picklist(['none', 'one', 'two']),
  beatMs: v.pipe(v.number(), v.minValue(10)),
})

type Config = v.InferOutput<typeof configSchema>

const spares = { none: [], one: ['s1'], two: ['s1', 's2'] } as const

function counter(context: Context<Message, 'add'>, config: Config): Process<Message, 'add'> {
  let count = 0
  return {
    start({ entries }) {
      count = entries.length
    },
    receive(from, message) {
      if (message.type === 'add') count++
      if (message.type === 'add' && config.store === 'disk') context.append('add')
      const answer = { type: 'count', re: (message as Message & { id: number }).id, count }
      if (config.sync) context.sendOnceSynced(from, answer)
      else context.send(from, answer)
    },
    timeout() {},
    view: () => ({ count }),
  }
}

const model = sequential(0, (count, { type }: Op) => {
  const after = type === 'add' ? count + 1 : count
  return [after, after]
})

/** A counter with parts. Only a disk that is synced before each answer survives a crash; spare servers do nothing. */
export const partsLab: Lab = defineLab<Config, Op, number>({
  name: 'parts',
  ...fixedOperations<Op, number>({ add: { type: 'add' }, read: { type: 'read' } }),
  config: { store: 'disk', sync: true, spare: 'one', beatMs: 100 },
  configSchema: v.partial(configSchema),
  settings: (draw) => ({ config: { sync: draw('sync') < 0.5, beatMs: 10 + 90 * draw('beat') } }),
  servers: ({ config }) =>
    ['n1', ...spares[config.spare]].map((id) => ({
      id,
      build: (context: Context) => counter(context, config),
    })),
  client: paced(async ({ type }, { port }) => {
    const answer = await port.call('n1', { type }, 100)
    if (answer === undefined) return { type: 'info', why: 'no answer in time' }
    return { type: 'ok', value: (answer as Reply & { readonly count: number }).count }
  }),
  finalReads: () => [{ type: 'read' }],
  judges: [{ name: 'linearizability', judge: (history) => judgeLinearizable(model, history) }],
  words: {
    en: { experiments: {} },
    zh: { experiments: {}, translations: { 'parts.no-disk': '内存无法落盘' } },
  },
  form: {
    settings: [
      { name: 'store', label: 'Store', isPart: true, isCompared: true },
      {
        name: 'sync',
        label: 'Answer',
        isPart: true,
        isCompared: true,
        choices: { true: 'After the sync', false: 'At once' },
      },
      { name: 'spare', label: 'Spare servers', isPart: true },
    ],
    conflictIn: ({ store, sync }) =>
      store === 'memory' && sync
        ? { setting: 'sync', fallback: false, why: worded('parts.no-disk', 'Memory has no sync') }
        : undefined,
    failures: [
      { name: 'none', label: 'Nothing', faults: () => [] },
      {
        name: 'crash',
        label: 'Crash',
        faults: ({ seed }) => [{ at: 300 + (seed % 100), for: 20, do: 'crash', node: 'n1' }],
      },
      {
        name: 'spare',
        label: 'A spare pauses',
        faults: ({ config }) => {
          const node = spares[config.spare].at(-1)
          return node && [{ do: 'pause', node, at: 300, for: 100 }]
        },
      },
    ],
    short: {
      config: { beatMs: 50 },
      disk: { syncMinMs: 10 },
      load: { clients: 2, fromMs: 100, thinkMs: 40 },
      healMs: 600,
      quietMs: 200,
    },
  },
})
