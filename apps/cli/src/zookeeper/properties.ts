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

/** ZooKeeper's system properties in the variables that `zkServer.sh` passes to Java. */
export function systemPropertiesOf(
  variables: Readonly<Record<string, string | undefined>>,
): Map<string, string> {
  const flags = `${variables['SERVER_JVMFLAGS'] ?? ''} ${variables['JVMFLAGS'] ?? ''}`
  const found = flags.matchAll(/(?:^|\s)-D((?:zookeeper|jute|znode)\.[^\s=]+)=(\S*)/g)
  return new Map(Array.from(found, ([, name = '', value = '']) => [name, value]))
}

function unescaped(text: string): string {
  return text.replaceAll(/\\(u[\da-fA-F]{4}|.)/g, (_, code: string) =>
    code.length > 1
      ? String.fromCodePoint(Number.parseInt(code.slice(1), 16))
      : (escapes[code] ?? code),
  )
}
