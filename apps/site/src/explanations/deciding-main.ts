/** Writes the code that each simulated lesson names, one file for each lesson: `deciding-main.ts folder`. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { labs } from '@lockstep/playground/areas'
import { DecidingCode } from './deciding-code.ts'

const code = new DecidingCode(join(import.meta.dirname, '..', '..', '..', '..'))
const [folder] = process.argv.slice(2)
if (folder === undefined) throw new RangeError('name the folder: deciding-main.ts folder')
rmSync(resolve(folder), { recursive: true, force: true })
mkdirSync(resolve(folder), { recursive: true })
const experiments = labs.flatMap((lab) => lab.experiments)
for (const experiment of experiments)
  writeFileSync(join(resolve(folder), `${experiment.id}.json`), JSON.stringify(code.of(experiment)))
console.log(`${experiments.length} experiments in ${resolve(folder)}`)
