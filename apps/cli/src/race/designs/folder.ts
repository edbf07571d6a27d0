import { copyFile, cp, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { classOf, type Design, type Situation, situationsOf } from './designs.ts'
import { raceFileOf } from './race-file.ts'

/** Writes a design's class, its support, its SQL, `SITUATION.json` for each situation, and `race.json`. */
export async function writeDesignFolder(design: Design, directory: string): Promise<void> {
  const shop = dirname(createRequire(import.meta.url).resolve('@lockstep/shop/package.json'))
  const java = join(shop, 'java')
  const source = `${classOf(design)}.java`
  await cp(join(java, 'support'), join(directory, 'support'), { recursive: true })
  await copyFile(join(java, 'Start.java'), join(directory, 'Start.java'))
  await copyFile(join(java, 'designs', source), join(directory, source))
  const schemas = situationsOf(design).flatMap((one) => raceFileOf(design, one).schema ?? [])
  for (const name of new Set(schemas))
    await copyFile(join(java, 'sql', name), join(directory, name))
  const write = (name: string, situation: Situation): Promise<void> =>
    writeFile(
      join(directory, `${name}.json`),
      `${JSON.stringify(raceFileOf(design, situation), undefined, 2)}\n`,
    )
  for (const situation of situationsOf(design)) await write(situation, situation)
  await write('race', design.shown)
}
