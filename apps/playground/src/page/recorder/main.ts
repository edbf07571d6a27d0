/** Prints, as JSON, the name and the content in base 64 of every file of the stored lessons. */
import { gzipSync } from 'node:zlib'
import { labs, tracedAreas, ways } from '../../areas.ts'
import { libraryOf } from '../../session/library.ts'
import { fileOf, pack } from '../stored/format.ts'
import { recordRun, recordWords } from './record.ts'

const library = libraryOf({ labs, tracedAreas }, ways)
const files: Record<string, string> = {}
// A low `memLevel` makes short blocks, each with a Huffman code that suits one column of the run.
const encode = (data: object): string =>
  gzipSync(JSON.stringify(data), { level: 9, memLevel: 4 }).toString('base64')
for (const card of library.catalogue.experiments) {
  const run = await recordRun(library, card)
  files[fileOf(card.id, 'run')] = encode(pack(run))
  for (const language of ['en', 'zh'] as const)
    files[fileOf(card.id, language)] = encode(await recordWords(library, card, run, language))
}
console.log(JSON.stringify(files))
