import { clippedToFit } from '@lockstep/process/internal'

/** Shortens a program's output for a message. Control characters could redraw the terminal, so they become spaces. */
export function printable(text: string, lengthMax = 200): string {
  const start = clippedToFit(text, lengthMax)
  return start.replaceAll(/\p{Cc}/gu, ' ')
}
