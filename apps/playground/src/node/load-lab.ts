import { existsSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { Refusal } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { type Lab, parseScenario } from '@lockstep/sim'
import * as v from 'valibot'
import { labNamed, labs, tracedAreas } from '../areas.ts'
import { isSource } from './program.ts'

const labModule = v.object({
  default: v.object({
    name: v.string(),
    processes: v.function(),
    client: v.function(),
    judges: v.array(v.object({ judge: v.function() })),
  }),
})

/** Whether a word on the command line names a module, such as `./my-lab.ts`. */
export function isLabFile(word: string): boolean {
  return /^[^#]+\.m?[jt]s$/.test(word)
}

/**
 * The lab of an area by its name, or the lab that a file exports by default. This runs the code of the file.
 * Throws a `Refusal` with the code `bad-lab`.
 */
export async function loadLab(nameOrFile: string): Promise<Lab> {
  const isFile = isLabFile(nameOrFile)
  try {
    return isFile ? labIn(await imported(nameOrFile)) : labNamed(nameOrFile)
  } catch (error) {
    const reason = messageOf(error)
    throw new Refusal(
      'bad-lab',
      isFile ? `Cannot load a lab from ${nameOrFile}. ${reason}` : reason,
    )
  }
}

async function imported(file: string): Promise<unknown> {
  if (!existsSync(file)) throw new Error('There is no such file.')
  const { href } = pathToFileURL(file)
  if (isSource) return import(href)
  // Node 20 reads no TypeScript, and `npm init` makes a project in which Node refuses `import`.
  const { createJiti } = await import('jiti')
  return createJiti(href, { fsCache: false, interopDefault: false }).import(href)
}

function labIn(module: unknown): Lab {
  if (!v.is(labModule, module)) {
    throw new Error('End the file with: export default defineLab({ name, build, client, judges })')
  }
  const { name } = module.default
  // The name becomes a part of paths.
  if (!/^\w[\w-]{0,63}$/.test(name)) {
    throw new Error('The name of a lab has 1 to 64 letters, digits and hyphens.')
  }
  if ([...labs, ...tracedAreas].some((area) => area.name === name)) {
    throw new Error(`Lockstep has an area called '${name}'. Give your lab another name.`)
  }
  const lab = module.default as unknown as Lab
  parseScenario(lab.scenario, [lab])
  return lab
}
