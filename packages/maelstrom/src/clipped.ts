/** Shortens a program's output for a message. Control characters could redraw the terminal, so they become spaces. */
export function clipped(text: string, lengthMax = 200): string {
  const start = text.length > lengthMax ? `${text.slice(0, lengthMax - 1)}…` : text
  return start.replaceAll(/\p{Cc}/gu, ' ')
}
