import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ChartSnapshot } from '@lockstep/patterns/behavioral/nested-state'
import type { Format, Version } from '../format.ts'

type Singletons = typeof import('@lockstep/patterns/creational/singleton-class')

/** The names that the first release had for them. */
interface FirstSingletons {
  readonly Sole: Singletons['Singleton']
  readonly sole: Singletons['singleton']
  readonly reviveSole: Singletons['reviveSingleton']
}

const add = (state: number, by: number) => ({ state: state + by, inverse: -by })

async function partsOf(version: Version) {
  const load = <Module>(path: string): Promise<Module> => version.load(`@lockstep/patterns/${path}`)
  const { Chart } =
    await load<typeof import('@lockstep/patterns/behavioral/nested-state')>(
      'behavioral/nested-state',
    )
  const commands =
    await load<typeof import('@lockstep/patterns/behavioral/command')>('behavioral/command')
  const singletons = await load<Partial<Singletons> & FirstSingletons>('creational/singleton-class')
  class Printer extends (singletons.Singleton ?? singletons.Sole) {}
  const playing = { stopped: { on: { play: 'on.playing' } }, playing: {} } as const
  const on = { initial: 'stopped', remembers: true, states: playing, on: { power: 'off' } } as const
  return {
    commands,
    player: new Chart({ initial: 'on', states: { on, off: { on: { power: 'on' } } } }),
    printer: (singletons.singleton ?? singletons.sole)('releases/printer', Printer),
    revive: singletons.reviveSingleton ?? singletons.reviveSole,
  }
}

/** What the patterns give out to be saved: the position in a chart, a log of commands, a singleton's mark. */
export const patterns: Format = {
  name: 'patterns',
  needs: 'packages/patterns',
  async write(version, directory) {
    const { commands, player, printer } = await partsOf(version)
    const instance = player.start(undefined)
    instance.send('play')
    instance.send('power')
    const { snapshot, standing } = instance as { snapshot?: unknown; standing?: unknown }
    const history = new commands.CommandHistory(0, add)
    for (const by of [3, 4]) history.execute(by)
    history.undo()
    const saved = { chart: snapshot ?? standing, log: history.log, printer: printer() }
    await writeFile(join(directory, 'saved.json'), JSON.stringify(saved))
  },
  async read(version, directory) {
    const { commands, player, printer, revive } = await partsOf(version)
    const text = await readFile(join(directory, 'saved.json'), 'utf8')
    const saved = JSON.parse(text, revive) as {
      chart: ChartSnapshot
      log: number[]
      printer: unknown
    }
    const instance = player.start(undefined, {}, saved.chart)
    return {
      remembered: instance.send('power'),
      replayed: commands.replay(0, saved.log, add),
      isThePrinter: printer.is(saved.printer),
    }
  },
}
