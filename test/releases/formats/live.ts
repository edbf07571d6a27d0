import { appendFile, readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { History, Verdict } from '@lockstep/process'
import type { Lab } from '@lockstep/sim'
import type { Format, Version } from '../format.ts'
import { labsOf } from './scenarios.ts'

const settingsSource = 'packages/cluster/src/stored-settings.ts'

interface Settings {
  pinStoredSettings(directory: string, lab: Lab, config: object): Promise<void>
}

/** The settings that the directory of a live cluster was written under. */
export const clusterSettings: Format = {
  name: 'cluster-settings',
  needs: settingsSource,
  async write(version, directory) {
    const settings = await version.load<Settings>(join(version.root, settingsSource))
    for (const { lab } of await labsOf(version))
      await settings.pinStoredSettings(join(directory, lab.name), lab, Object(lab.config))
  },
  async read(version, directory) {
    const settings = await version.load<Settings>(join(version.root, settingsSource))
    const found: Record<string, boolean> = {}
    for (const { lab } of await labsOf(version)) {
      const opens = (config: object): Promise<boolean> =>
        settings.pinStoredSettings(join(directory, lab.name), lab, config).then(
          () => true,
          () => false,
        )
      found[`${lab.name} opens`] = await opens(Object(lab.config))
      for (const name of lab.live?.storedSettings ?? [])
        found[`${lab.name} opens with another ${name}`] = await opens({ [name]: 'other' })
    }
    return found
  },
}

const verdictSources = 'apps/playground/src/live/verdict'

interface Running {
  readonly LiveRun: new (
    options: object,
  ) => {
    begin(): Promise<void>
    handle(request: object, by: string): Promise<{ readonly text: string; readonly next?: object }>
    end(): Promise<void>
  }
}

interface Judging {
  judgeSaved(text: readonly string[]): Promise<{ verdict: Verdict; history: History }>
}

async function saveRun(version: Version, lab: Lab, directory: string): Promise<void> {
  const { LiveRun } = await version.load<Running>(join(version.root, verdictSources, '../run.ts'))
  const source = { lab: lab.name, nodes: lab.scenario.nodes }
  const run = new LiveRun({ lab, source, send: () => {} })
  const ask = (asked: object) => run.handle({ ...asked, request: 1 }, 'you')
  try {
    await run.begin()
    await ask({ type: 'operate', line: lab.views.console.examples[0] })
    await ask({ type: 'conclude' })
    let part: object | undefined
    do {
      const { text, next } = await ask({ type: 'save-history', part })
      await appendFile(join(directory, `${lab.name}.jsonl`), text)
      part = next
    } while (part !== undefined)
  } finally {
    await run.end()
  }
}

/** The file of a short live run of each lab. */
export const liveHistories: Format = {
  name: 'live-histories',
  needs: `${verdictSources}/history-file.ts`,
  async write(version, directory) {
    for (const { lab } of await labsOf(version)) await saveRun(version, lab, directory)
  },
  async read(version, directory) {
    const judging = await version.load<Judging>(
      join(version.root, verdictSources, 'judge-saved.ts'),
    )
    const found: Record<string, unknown> = {}
    for (const name of await readdir(directory)) {
      const text = await readFile(join(directory, name), 'utf8')
      const { verdict, history } = await judging.judgeSaved([text])
      found[name] = { is: verdict.is, history }
    }
    return found
  },
}

const savedRunSource = 'apps/playground/src/live/saved/read-history.ts'

interface Reading {
  readHistoryFile(text: readonly string[]): Promise<{ readonly header: object }>
}

/** From version 2 on, the header of that file has the run itself: its scenario, actions, verdicts and last events. */
export const savedRuns: Format = {
  name: 'saved-runs',
  needs: savedRunSource,
  async write(version, directory) {
    // The files are large, and `live-histories` has those of the other labs.
    const { raftLab } = await version.load<{ raftLab: Lab }>('@lockstep/raft/lab')
    await saveRun(version, raftLab, directory)
  },
  async read(version, directory) {
    const reading = await version.load<Reading>(join(version.root, savedRunSource))
    const found: Record<string, unknown> = {}
    for (const name of await readdir(directory)) {
      const text = await readFile(join(directory, name), 'utf8')
      found[name] = (await reading.readHistoryFile([text])).header
    }
    return found
  },
}
