/** Truncates a string to `length` characters, including the ellipsis. */
export function clipped(text: string, length: number): string {
  return text.length > length ? `${text.slice(0, length - 1)}…` : text
}
