/** Quotes a string as one shell argument. */
export function shellWord(text: string): string {
  const isWindows = process.platform === 'win32'
  if ((isWindows ? /^[\w.:/\\-]+$/ : /^[\p{L}\p{N}_.:/@%+=,-]+$/u).test(text)) return text
  // No path of Windows contains a double quote.
  return isWindows ? `"${text}"` : `'${text.replaceAll("'", "'\\''")}'`
}
