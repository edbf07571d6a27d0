const escapes: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' }

/** Reads Java's format of properties, in which `zoo.cfg` is written. The last value of a name counts. */
export function propertiesOf(text: string): Map<string, string> {
  const properties = new Map<string, string>()
  let begun = ''
  for (const part of [...text.split(/\r\n?|\n/), '']) {
    const line = begun + part.trimStart()
    if (/^[#!]/.test(line)) continue
    const goesOn = /(?<!\\)(\\\\)*\\$/.test(line)
    begun = goesOn ? line.slice(0, -1) : ''
    const [, name, value = ''] = /^((?:\\.|[^\s=:\\])+)\s*[=:]?(.*)$/.exec(line) ?? []
    if (!goesOn && name !== undefined) properties.set(unescaped(name), unescaped(value).trim())
  }
  return properties
}

function unescaped(text: string): string {
  return text.replaceAll(/\\(u[\da-fA-F]{4}|.)/g, (_, code: string) =>
    code.length > 1
      ? String.fromCodePoint(Number.parseInt(code.slice(1), 16))
      : (escapes[code] ?? code),
  )
}
