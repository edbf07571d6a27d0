/**
 * Checks the histories of a `HistorySet` in a cold process, as Porcupine's program does. The arguments are the set's
 * file and a `ModelName`. Prints a `SetMeasurement`.
 */
import { readFile } from 'node:fs/promises'
import {
  type AppendOp,
  judgeLinearizable,
  type KvValue,
  keyValue,
  keyValueWithAppend,
  type Model,
} from '@lockstep/check'
import { ownCpuUs } from '../processes.ts'
import type { HistorySet, ModelName } from './history-sets.ts'

export interface SetMeasurement {
  readonly verdicts: readonly string[]
  readonly wallMs: number
  readonly cpuMs: number
}

type StoreModel = Model<AppendOp, KvValue, string | null>

/** Only what a model of Porcupine has too: nothing tells the search what an operation reads or writes. */
const plain: StoreModel = {
  init: null,
  step: (state, op, outcome) => keyValueWithAppend.step(state, op, outcome),
  equal: (one, other) => one === other,
  hash: (state) => keyValue.hash(state),
  partition: { noun: 'key', of: ({ key }) => key },
  describe: ({ type }) => type,
}

const models: Record<ModelName, StoreModel> = {
  keyValue,
  keyValueWithAppend,
  plain,
}

const [path = '', name] = process.argv.slice(2)
const { histories }: HistorySet = JSON.parse(await readFile(path, 'utf8'))
const model = models[name as ModelName]
const [start, startCpuUs] = [performance.now(), ownCpuUs()]
const verdicts = histories.map((history) => judgeLinearizable(model, history).is)
const measured: SetMeasurement = {
  verdicts,
  wallMs: performance.now() - start,
  cpuMs: (ownCpuUs() - startCpuUs) / 1000,
}
process.stdout.write(JSON.stringify(measured))
