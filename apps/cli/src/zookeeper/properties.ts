const escapes: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' }

/** Parses Java's properties format, which `zoo.cfg` uses. The last value of a name wins. */
export function propertiesOf(text: string): Map<string, string> {
  const properties = new Map<string, string>()
  let continued = ''
  for (const part of [...text.split(/\r\n?|\n/), '']) {
    const line = continued + part.trimStart()
    if (/^[#!]/.test(line)) continue
    const isContinued = /(?<!\\)(\\\\)*\\$/.test(line)
    continued = isContinued ? line.slice(0, -1) : ''
    const [, name, value = ''] = /^((?:\\.|[^\s=:\\])+)\s*[=:]?(.*)$/.exec(line) ?? []
    if (!isContinued && name !== undefined) properties.set(unescaped(name), unescaped(value).trim())
  }
  return properties
}

type Variables = Readonly<Record<string, string | undefined>>

/** The system properties that concern ZooKeeper, in the variables that `zkServer.sh` passes to Java. */
export function systemPropertiesOf(variables: Variables): Map<string, string> {
  const found = jvmFlagsOf(variables).matchAll(
    /(?:^|\s)-D((?:zookeeper|jute|znode|readonlymode|java\.security)\.[^\s=]+)=(\S*)/g,
  )
  return new Map(Array.from(found, ([, name = '', value = '']) => [name, value]))
}

/** The bytes that the last `-Xmx` in these variables names; 0 without one. */
export function heapBytesOf(variables: Variables): number {
  const found = jvmFlagsOf(variables).matchAll(/(?:^|\s)-Xmx(\d+)([kmgtKMGT]?)(?!\S)/g)
  const [, digits = 0, unit = ''] = [...found].at(-1) ?? []
  return Number(digits) * 1024 ** ['', 'k', 'm', 'g', 't'].indexOf(unit.toLowerCase())
}

function jvmFlagsOf(variables: Variables): string {
  return `${variables['SERVER_JVMFLAGS'] ?? ''} ${variables['JVMFLAGS'] ?? ''}`
}

function unescaped(text: string): string {
  return text.replaceAll(/\\(u[\da-fA-F]{4}|.)/g, (_, code: string) =>
    code.length > 1
      ? String.fromCodePoint(Number.parseInt(code.slice(1), 16))
      : (escapes[code] ?? code),
  )
}
