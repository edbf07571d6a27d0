import {
  type Explanation,
  type SourceExcerpt,
  trace,
  type TracedExperiment,
} from '@lockstep/patterns/lab'
import { ModuleReader } from '../declarations.ts'
import { coloursOf } from '../listings/colours.ts'
import { type Listing, listingsOf } from '../listings/listing.ts'
import { linesOfCalls, rowsOfOutput } from '../listings/marks.ts'
import { pageOf } from '../pages.ts'
import { inChinese } from './chinese.ts'
import { originOf } from './experiments.ts'

/** Builds an experiment's prose and listings from the repository's sources, in each language. */
export async function explanationsOf(
  root: string,
  experiment: TracedExperiment,
): Promise<Readonly<Record<'en' | 'zh', Explanation>>> {
  const { id, module, steps } = experiment
  const { sourceFolder, entryPoint } = originOf(experiment)
  const words = proseOf(root, `${sourceFolder}/${module}.ts`)
  const run = await trace(experiment)
  const explained = (listings: readonly Listing[]): Explanation => {
    const marked = listings.map(({ name, code }) => ({ name, lines: linesOfCalls(code, run) }))
    return {
      ...words,
      apiPage: pageOf(entryPoint),
      sources: listings.map((one) => excerptOf(one, rowsOfOutput(one.output, steps, run.lines))),
      steps: run.lines.map((_, row) =>
        marked.flatMap(({ name, lines: { [row]: line } }) =>
          line === undefined ? [] : [{ path: name, line }],
        ),
      ),
    }
  }
  try {
    return { en: explained(listingsOf(id, 'en')), zh: inChinese(explained(listingsOf(id, 'zh'))) }
  } catch (cause) {
    throw new Error(`The listings of ${id} do not fit the lesson: ${String(cause)}`, { cause })
  }
}

/** The imports are one part, and the program another. */
function excerptOf({ name, code, output }: Listing, rows: readonly number[]): SourceExcerpt {
  const lines = code.map(({ text }, i) => ({
    number: i + 1,
    text,
    isComment: text.trim().startsWith('//'),
    tokens: coloursOf(text),
  }))
  const first = lines.findIndex(({ text }) => text !== '' && !text.startsWith('import '))
  return {
    path: name,
    parts: [lines.slice(0, first), lines.slice(first)],
    output: output.map(({ text }, i) => ({ text, row: rows[i] ?? 0 })),
  }
}

/** The parts of a module's doc comment. */
function proseOf(
  root: string,
  file: string,
): Pick<Explanation, 'intent' | 'whenNot' | 'inLockstep'> {
  const text = ModuleReader.on(root, () => undefined).docsOf(file).comment?.text ?? ''
  const paragraphs = text.split('\n\n').map((each) => each.replaceAll('\n', ' '))
  const after = (start: string): string => {
    const found = paragraphs.find((each) => each.startsWith(start))
    if (found === undefined) throw new Error(`${file} has no paragraph that begins with '${start}'`)
    return found
  }
  const whenNot = after('When not to use it: ').replace('When not to use it: ', '')
  return {
    intent: paragraphs[0] ?? '',
    whenNot: `${whenNot.charAt(0).toUpperCase()}${whenNot.slice(1)}`,
    inLockstep: after('Lockstep '),
  }
}
