import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { History, Verdict } from '@lockstep/process'
import type { Lab } from '@lockstep/sim'
import type { Format } from '../format.ts'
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

interface Saving {
  readonly HistoryFile: new () => {
    begin(lab: string, checks: readonly object[], history: History): object
    read(part: object): { readonly text: string }
  }
}

interface Judging {
  judgeSaved(text: readonly string[]): Promise<{ verdict: Verdict; history: History }>
}

/** Each lab's history, in the file that the page saves of a live run. */
export const liveHistories: Format = {
  name: 'live-histories',
  needs: `${verdictSources}/history-file.ts`,
  async write(version, directory) {
    const { run } = await version.load<typeof import('@lockstep/sim')>('@lockstep/sim')
    const saving = await version.load<Saving>(join(version.root, verdictSources, 'history-file.ts'))
    for (const { lab } of await labsOf(version)) {
      const work = { ...lab.scenario.work, operations: 6 }
      const { history } = await run(lab, { ...lab.scenario, work })
      const file = new saving.HistoryFile()
      const start = file.begin(lab.name, [{ events: history.length, finalFrom: 0 }], history)
      await writeFile(join(directory, `${lab.name}.jsonl`), file.read(start).text)
    }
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
