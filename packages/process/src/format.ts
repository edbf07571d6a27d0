/** Truncates a string longer than `lengthMax` to its first `kept` characters and an ellipsis. */
export function clipped(text: string, lengthMax: number, kept: number = lengthMax): string {
  return text.length > lengthMax ? `${text.slice(0, kept)}…` : text
}
