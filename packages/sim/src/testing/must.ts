/** Throws an `Error` with this message unless the condition holds. */
export function must(condition: boolean, text: string): asserts condition {
  if (!condition) throw new Error(text)
}
