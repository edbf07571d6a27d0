/**
 * The stepped protocol, with which a program in any language answers a protocol challenge. It gets one `Input` on a
 * line, and prints its `Effect`s, each on a line, and then an empty line. The effects are the methods of `AsyncNode`.
 */
import { parseJson } from '@lockstep/maelstrom/internal'
import type { NodeId } from '@lockstep/process'
import * as v from 'valibot'

export type Input = { readonly node: NodeId } & (
  | {
      readonly event: 'start'
      readonly nodes: readonly NodeId[]
      readonly disk: Readonly<Record<string, unknown>>
      readonly seed: number
    }
  | {
      readonly event: 'message'
      readonly id: number
      readonly from: NodeId
      readonly type: string
      readonly body: unknown
    }
  | { readonly event: 'done'; readonly id: number; readonly value: unknown }
)

const [id, to, type, name] = [v.number(), v.string(), v.string(), v.string()]
const data = v.optional(v.unknown(), null)
const number = v.optional(v.number())
const line = v.optional(v.pipe(v.number(), v.integer()))
const words = v.optional(v.string())

const effect = v.variant('do', [
  v.object({ do: v.literal('on'), type, line }),
  v.object({ do: v.literal('reply'), id, value: data }),
  v.object({ do: v.literal('send'), to, type, body: data, line }),
  v.object({ do: v.literal('call'), id, to, type, body: data, timeoutMs: number, line }),
  v.object({ do: v.literal('ask'), id, to, type, body: data, line }),
  v.object({ do: v.literal('quorum'), id, type, body: data, count: number }),
  v.object({ do: v.literal('set'), name, value: data }),
  v.object({ do: v.literal('sync'), id }),
  v.object({ do: v.literal('sleep'), id, ms: v.number() }),
  v.object({ do: v.literal('show'), name, value: data }),
  v.object({ do: v.literal('log'), text: v.string() }),
  // Only Java's library sends `code`, which names a sentence, and `detail`, which that sentence may use.
  v.object({
    do: v.literal('fail'),
    text: v.string(),
    line,
    handler: words,
    code: words,
    detail: words,
  }),
])

export type Effect = v.InferOutput<typeof effect>

/** Parses a line of the program's output. Returns an error message if it is not an effect. */
export function readEffect(text: string): Effect | string {
  let parsed: unknown
  try {
    parsed = parseJson(text)
    if (hasBigint(parsed)) return 'an integer must be smaller than 2^53, so send it as a string'
  } catch {
    return 'it is not JSON, and logs belong on stderr'
  }
  const { success, output, issues } = v.safeParse(effect, parsed, { abortEarly: true })
  return success ? output : `${v.getDotPath(issues[0]) ?? 'the line'}: ${issues[0].message}`
}

function hasBigint(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return typeof value === 'bigint'
  return Object.values(value).some(hasBigint)
}
