import {
  HistoryFileError,
  judgeHistory,
  type ModelName,
  type ModelOptions,
  readHistory,
} from '../../src/files/index.ts'

/** One line of a history. Without `value` the event has no such field. */
export const event = (
  process: number,
  type: string,
  f: string,
  value?: string,
  more = '',
): string =>
  `{:process ${process} :type :${type} :f :${f} ${value === undefined ? '' : `:value ${value}`} ${more}}\n`

/** The two lines of an operation that succeeds. */
export const op = (process: number, f: string, value: string, answer = value, more = ''): string =>
  event(process, 'invoke', f, value, more) + event(process, 'ok', f, answer, more)

/** What a history is, its verdict or the line at which it is refused, and how it is judged. */
export type Case = readonly [string, string | number, ModelName, string, ModelOptions?]

/** The verdict on a text, or the line at which it is refused. */
export async function outcomeOf(
  text: string,
  model: ModelName,
  options?: ModelOptions,
): Promise<string | number> {
  try {
    return judgeHistory(await readHistory(text), model, options).verdict.is
  } catch (error) {
    if (error instanceof HistoryFileError) return error.line
    throw error
  }
}
