import { writeFileSync } from 'node:fs'
import { isLabFile } from '@lockstep/playground/load-lab'
import { messageOf } from '@lockstep/process/async'
import { encodeLink, type Scenario } from '@lockstep/sim'
import { pageUrl } from './page-url.ts'
import { shellWord } from './terminal/shell-word.ts'
import { UsageError } from './terminal/usage.ts'

/** How to replay a violating scenario. */
export interface Replay {
  readonly file: string
  readonly command: string
  /** The command that serves the page for the link, if the lab is in a file. */
  readonly page?: string
  readonly link: string
}

/** Writes a scenario to a file. `source` is the name or the file of its lab. */
export function writeReplay(source: string, file: string, scenario: Scenario): Replay {
  try {
    writeFileSync(file, `${JSON.stringify(scenario, null, 2)}\n`)
  } catch (error) {
    const reason = messageOf(error)
    throw new UsageError(`Cannot write ${file} (${reason}). Name another file with --out.`)
  }
  return {
    file,
    command: `npx lockstep run ${shellWord(file)}${isLabFile(source) ? ` --lab ${shellWord(source)}` : ''}`,
    ...(isLabFile(source) && { page: `npx lockstep play ${shellWord(source)}` }),
    link: encodeLink(scenario),
  }
}

/** The last rows of a report. */
export function replayRows({ file, command, page, link }: Replay): string[][] {
  return [
    ['File', file],
    ['Replay', command],
    ...(page === undefined ? [] : [['Page', page]]),
    ['Link', pageUrl(link)],
  ]
}
