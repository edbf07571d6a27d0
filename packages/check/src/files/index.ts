export { type ModelName, modelNames, type OwnModel } from './checkers.ts'
export { type Witness, witnessesOf } from './evidence.ts'
export { type HistoryFile, readHistory } from './history-file.ts'
export {
  type FileLimits,
  fileLimits,
  type HistoryFileCode,
  HistoryFileError,
} from './history-file-error.ts'
export { judgeHistory } from './judge-file.ts'
export type { Judgement, ModelOptions } from './judgement.ts'
export { evidencePage } from './page/page.ts'
export type { Value, ValueMap } from '../columns/value.ts'
export { readValue } from './event-reader.ts'
