import { createReadStream } from 'node:fs'
import { BackupError } from './backup-error.ts'

/** The longest line: a value of the largest entry, in which each character is escaped. */
const lineLengthMax = 64 << 20

/**
 * The lines of a backup as they were written. A copy by way of Windows may have added a byte order mark and
 * carriage returns, which JSON never contains. The last line may lack a newline.
 */
export async function* linesOf(path: string): AsyncGenerator<string> {
  const decoder = new TextDecoder()
  let partial = ''
  for await (const chunk of createReadStream(path) as AsyncIterable<Buffer>) {
    const ended = decoder.decode(chunk, { stream: true }).replaceAll('\r', '').split('\n')
    const rest = ended.pop() ?? ''
    for (const line of ended) {
      yield `${partial}${line}\n`
      partial = ''
    }
    partial += rest
    if (partial.length > lineLengthMax) {
      throw new BackupError(`${path} is not a backup: a line is too long.`)
    }
  }
  if (partial !== '') yield partial
}
