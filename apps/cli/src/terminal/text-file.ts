import { createReadStream } from 'node:fs'
import { messageOf } from '@lockstep/process/async'
import { UsageError } from './usage.ts'

const lengthMax = 64 << 20

/** The whole text of a file, as `textPieces` reads it. */
export async function readText(file: string): Promise<string> {
  let text = ''
  for await (const piece of textPieces(file)) {
    text += piece
    if (text.length > lengthMax)
      throw new UsageError(`${nameOf(file)} has more than ${lengthMax >> 20} MiB.`)
  }
  return text
}

/**
 * Streams the decoded text of a file, or of stdin for `-`. A byte order mark says whether it is UTF-16, which
 * Windows PowerShell writes. Throws a `UsageError` for other encodings, which would corrupt the text.
 */
export async function* textPieces(file: string): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined
  try {
    const chunks: AsyncIterable<Buffer> = file === '-' ? process.stdin : createReadStream(file)
    for await (const chunk of chunks) {
      const mark = chunk.subarray(0, 2).toString('hex')
      decoder ??= new TextDecoder({ fffe: 'utf-16le', feff: 'utf-16be' }[mark], { fatal: true })
      yield decoder.decode(chunk, { stream: true })
    }
    decoder?.decode()
  } catch (error) {
    const problem =
      error instanceof TypeError && decoder !== undefined
        ? `is not valid ${decoder.encoding.toUpperCase()}. Save it as UTF-8`
        : `cannot be read: ${messageOf(error)}`
    throw new UsageError(`${nameOf(file)} ${problem}.`)
  }
}

function nameOf(file: string): string {
  return file === '-' ? 'The input' : file
}
