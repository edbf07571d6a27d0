/** The public functions, classes and constants that no document has in code, each after its entry point. */
export function undocumented(
  lines: readonly string[],
  documents: readonly string[],
): readonly string[] {
  const code = documents.flatMap((text) => text.match(/```[^]*?```|`[^`]+`/g) ?? [])
  const named = new Set(code.flatMap((text) => text.match(/[\w$]+/g) ?? []))
  return lines.flatMap((line) => {
    const [kind, specifier, name = ''] = line.split(' ')
    return kind === 'value' && !named.has(name) ? [`${specifier} ${name}`] : []
  })
}
