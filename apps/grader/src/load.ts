import { Refusal } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import * as v from 'valibot'
import { importFile } from './modules.ts'
import type { Challenge } from './challenge.ts'

const lines = v.array(v.string())
const words = v.object({
  title: v.string(),
  summary: v.string(),
  task: lines,
  goals: v.record(v.string(), v.string()),
  comment: lines,
  hints: lines,
  explanation: v.string(),
})
const challenge = v.pipe(
  v.object({
    // The id becomes the name of a file.
    id: v.pipe(v.string(), v.regex(/^[a-z\d][a-z\d-]{0,63}$/)),
    goals: v.pipe(
      v.array(v.object({ id: v.string(), is: v.picklist(['safety', 'progress']) })),
      v.nonEmpty(),
    ),
    starter: v.string(),
    solution: v.string(),
    words: v.object({ en: words, zh: v.optional(words) }),
    labOf: v.function(),
  }),
  v.check(
    ({ goals, words: { en } }) => goals.every(({ id }) => Object.hasOwn(en.goals, id)),
    'Each goal needs its line in words.en.goals',
  ),
)
const module = v.object({
  default: v.pipe(
    v.array(challenge),
    v.check((all) => new Set(all.map(({ id }) => id)).size === all.length, 'Two have one id'),
  ),
})

/**
 * Loads the built-in challenges, or executes a file and returns its default export. Throws a `Refusal` with
 * the code `bad-lab`.
 *
 * @internal
 */
export async function loadChallenges(file: string | undefined): Promise<readonly Challenge[]> {
  if (file === undefined) return (await import('./catalogue.ts')).challenges
  try {
    const loaded = await importFile(file)
    const [issue] = v.safeParse(module, loaded, { abortEarly: true }).issues ?? []
    if (issue === undefined) return (loaded as { readonly default: readonly Challenge[] }).default
    const hint = 'End the file with: export default [ruleChallenge(card, exam), …]'
    throw new Error(`${v.getDotPath(issue)}: ${issue.message}. ${hint}`)
  } catch (error) {
    throw new Refusal('bad-lab', `Cannot load challenges from ${file}. ${messageOf(error)}`)
  }
}
