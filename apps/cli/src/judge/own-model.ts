import { modelNames, type OwnModel } from '@lockstep/check/files'
import { importFile } from '@lockstep/playground/node'
import type { Verdict } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import * as v from 'valibot'
import { UsageError } from '../terminal/usage.ts'

const specification = v.object({
  step: v.function(),
  equal: v.function(),
  hash: v.function(),
  describe: v.function(),
})

const verdict = v.object({
  is: v.picklist(['holds', 'violated', 'unknown']),
  text: v.string(),
  operations: v.optional(v.array(v.number())),
})

/** The default export of a file. This runs the code of the file. */
export async function ownModelOf(nameOrFile: string): Promise<OwnModel> {
  if (!/\.m?[jt]s$/.test(nameOrFile)) {
    throw new UsageError(
      `There is no model called '${nameOrFile}'. Choose one of ${modelNames.join(', ')}, or name a .ts or .js file.`,
    )
  }
  const module = await importFile(nameOrFile).catch((error: unknown) => {
    throw new UsageError(`Cannot load a model from ${nameOrFile}. ${messageOf(error)}`)
  })
  const own: unknown = Reflect.get(Object(module), 'default')
  if (v.is(specification, own)) return own as unknown as OwnModel
  if (typeof own === 'function') return (history) => checked(own(history))
  throw new UsageError(
    `${nameOrFile} has no model. End it with 'export default sequential(…)', or export a function from a history to a verdict.`,
  )
}

function checked(returned: unknown): Verdict {
  if (v.is(verdict, returned)) return returned as Verdict
  throw new TypeError("it must return { is: 'holds' | 'violated' | 'unknown', text }")
}
