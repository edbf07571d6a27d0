/** The format of exported progress. Later releases must keep reading it. */
export interface SavedProgress {
  readonly finished: readonly string[]
  readonly right: readonly string[]
  readonly wrong: readonly string[]
}

const format = 'lockstep-progress'
/** A file with every lesson and question has about a twentieth of this. */
export const progressBytesMax = 200_000

export function progressText(progress: SavedProgress): string {
  return `${JSON.stringify({ format, ...progress }, undefined, 2)}\n`
}

/** `undefined` for a string that `progressText` has not written. */
export function readProgress(text: string): SavedProgress | undefined {
  let parsed: unknown
  try {
    parsed = JSON.parse(text)
  } catch {
    return undefined
  }
  const fields = new Map(Object.entries(parsed ?? {}))
  const [finished, right, wrong] = ['finished', 'right', 'wrong'].map((name): unknown =>
    fields.get(name),
  )
  return fields.get('format') === format && isIds(finished) && isIds(right) && isIds(wrong)
    ? { finished, right, wrong }
    : undefined
}

function isIds(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((id) => typeof id === 'string' && /^\S+$/.test(id))
}
