import { Refusal } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { type Lab, parseScenario } from '@lockstep/sim'
import * as v from 'valibot'
import { lazyLabs } from './lazy-labs.ts'
import { importFile } from './program.ts'

const labModule = v.object({
  default: v.object({
    name: v.string(),
    processes: v.function(),
    client: v.function(),
    judges: v.array(v.object({ judge: v.function() })),
  }),
})

/** Whether a command-line argument names a module, such as `./my-lab.ts`. */
export function isLabFile(word: string): boolean {
  return /^[^#]+\.m?[jt]s$/.test(word)
}

/**
 * Loads a built-in lab by name, or executes a file and returns its default export. Throws a `Refusal` with
 * the code `bad-lab`.
 */
export async function loadLab(nameOrFile: string): Promise<Lab> {
  const lab = await reloadLab(nameOrFile)
  if (!isLabFile(nameOrFile)) return lab
  const { labs, tracedAreas } = await import('../areas.ts')
  try {
    if ([...labs, ...tracedAreas].some(({ name }) => name === lab.name)) {
      throw new Error(`Lockstep has an area called '${lab.name}'. Give your lab another name.`)
    }
    parseScenario(lab.scenario, [lab])
    return lab
  } catch (error) {
    throw refusalOf(nameOrFile, error)
  }
}

/**
 * Like `loadLab`, for workers and nodes whose parent has already validated the lab.
 *
 * @internal
 */
export async function reloadLab(nameOrFile: string): Promise<Lab> {
  try {
    if (isLabFile(nameOrFile)) return labIn(await importFile(nameOrFile))
    const load = lazyLabs.get(nameOrFile)
    return (await load?.()) ?? (await import('../areas.ts')).labNamed(nameOrFile)
  } catch (error) {
    throw refusalOf(nameOrFile, error)
  }
}

function refusalOf(nameOrFile: string, error: unknown): Refusal {
  const file = isLabFile(nameOrFile) ? `Cannot load a lab from ${nameOrFile}. ` : ''
  return new Refusal('bad-lab', file + messageOf(error))
}

function labIn(module: unknown): Lab {
  if (!v.is(labModule, module)) {
    throw new Error('End the file with: export default defineLab({ name, build, client, judges })')
  }
  const { name } = module.default
  // The name is used in file paths.
  if (!/^\w[\w-]{0,63}$/.test(name)) {
    throw new Error('The name of a lab has 1 to 64 letters, digits and hyphens.')
  }
  return module.default as unknown as Lab
}
