import { defineLab, type Lab, withServers } from '@lockstep/sim'
import { configSchema, layouts, modes, type TxLabConfig, txLabConfig } from './config.ts'
import { experiments } from './experiments.ts'
import { flaws, type ReplacedRules } from './flaws.ts'
import { judges } from './judges.ts'
import { glyph } from './portraits/glyph.ts'
import { portrait } from './portraits.ts'
import { legend, nameOf, summary } from './portraits/summary.ts'
import { marks, report } from './reports.ts'
import { servers } from './servers.ts'
import { words } from './words.ts'
import {
  client,
  consoleExamples,
  finalReads,
  generateWork,
  operationSchema,
  operationText,
  parseOperation,
  type TxOp,
  type TxValue,
} from './work.ts'

export type { TxLabConfig } from './config.ts'

const lab: Lab<TxLabConfig, TxOp, TxValue> = defineLab({
  name: 'tx',
  title: 'Distributed transactions',
  config: txLabConfig,
  configSchema,
  op: operationSchema,
  scenario: {
    nodes: 2,
    work: { clients: 4, operations: 48, thinkMs: 50, timeoutMs: 1_200 },
    quietMs: 2_000,
  },
  flaws: flaws.map(({ name, text, where }) =>
    where === undefined ? { name, text } : { name, text, where },
  ),
  marks,
  messagesPerOperationMax: 40,
  generate: generateWork,
  finalReads,
  servers,
  client,
  judges,
  experiments,
  words,
  operation: operationText,
  console: { examples: consoleExamples, parse: parseOperation },
  views: { legend, glyph, summary, portrait, name: nameOf, report },
  // Real disks stall now and then, and a process needs a moment to come back.
  live: { config: { timeoutMs: 3_000, recoverEveryMs: 500, leaseMs: 3_000, idleMs: 5_000 } },
})

/** Programs that move money between banks. A swarm tries every mode, both logs, and services. */
export const txLab: Lab<TxLabConfig, TxOp, TxValue> = {
  ...lab,
  settings: (draw) => ({
    ...lab.settings(draw),
    config: {
      mode: modes[Math.floor(draw('mode') * modes.length)] ?? 'xa',
      log: draw('log') < 0.15 ? 'raft' : 'disk',
      services: layouts[Math.floor(draw('services') * 3 * layouts.length)] ?? 'none',
    },
  }),
}

/** The lab with some rules replaced by your own. */
export function txLabWith(rules: ReplacedRules): typeof txLab {
  return withServers(txLab, (scenario) => servers(scenario, rules))
}
