import { readFileSync } from 'node:fs'

const page = readFileSync(new URL('../../../../../docs/ids.md', import.meta.url), 'utf8')

const namesIn = (cell: string): readonly string[] =>
  cell.split(',').map((name) => name.replaceAll('`', '').trim())

/** The stores that the manual calls `tables`. */
const tables = /^\*\*Tables\*\* are ([^.]+)\./m.exec(page)?.[1]?.match(/\w{4,}/g) ?? []

const rows = (/^\| server \| settings \|.*\n.*\n((?:\|.*\n)+)/m.exec(page)?.[1] ?? '')
  .trim()
  .split('\n')
  .map((line) => line.split('|').slice(1, -1).map(namesIn))

/** The settings that the manual's table of stores lists for a server. */
export function settingsOf(server: string): readonly string[] {
  const own = rows.filter(([servers]) => servers?.includes(server))
  return [...new Set(own.flatMap(([, settings = []]) => settings))]
}

/** What that table promises under a setting, as sorted lines of `store on connection: result`. */
export function promised(server: string, setting: string): readonly string[] {
  return rows
    .filter(([servers, settings]) => servers?.includes(server) && settings?.includes(setting))
    .flatMap(([, , connections = [], stores = [], [result] = []]) =>
      stores
        .flatMap((store) => (store === 'tables' ? tables : [store]))
        .flatMap((store) =>
          connections.map((connection) => `${store} on ${connection}: ${result}`),
        ),
    )
    .toSorted()
}
