/** Truncates a string longer than `lengthMax` to its first `kept` characters and an ellipsis. */
export function clipped(text: string, lengthMax: number, kept: number = lengthMax): string {
  return text.length > lengthMax ? `${text.slice(0, kept)}…` : text
}

/** Truncates a string to `lengthMax` characters, including the ellipsis. */
export function clippedToFit(text: string, lengthMax: number): string {
  return clipped(text, lengthMax, lengthMax - 1)
}

/** A number with its noun: '1 fault', '2 faults'. `digits` is the number as it is printed. */
export function counted(count: number, noun: string, digits: string = String(count)): string {
  return `${digits} ${noun}${count === 1 ? '' : 's'}`
}
