const literalOrComment =
  /\/\/.*|\/\*[^]*?(?:\*\/|$)|"""(?:\\[^]|[^\\])*?(?:"""|$)|'(?:\\.|[^'\\\n]){1,6}'|"(?:\\.|[^"\\\n]){0,5000}"/g

/** Java code with spaces in place of its strings and comments, so that all positions stay. */
export function withoutLiterals(code: string): string {
  return code.replace(literalOrComment, (text) => text.replace(/[^\n]/g, ' '))
}

/** The student's lines without strings and comments. Those of Lockstep's library are empty. */
export function ownLinesOf(code: string): readonly string[] {
  let isLibrary = false
  return withoutLiterals(code)
    .split('\n')
    .map((line) => {
      isLibrary ||= /^final class (?:Node|NodeSteps|NodeMistake|Json)\b/.test(line)
      const own = isLibrary ? '' : line.slice(0, 2_000)
      isLibrary &&= !line.startsWith('}')
      return own
    })
}

/** The first match of a pattern, with its 1-based line and column. */
export function firstMatch(
  lines: readonly string[],
  pattern: RegExp,
): { readonly text: string; readonly line: number; readonly column: number } | undefined {
  for (const [at, line] of lines.entries()) {
    const match = pattern.exec(line)
    if (match !== null) return { text: match[0], line: at + 1, column: match.index + 1 }
  }
  return undefined
}
