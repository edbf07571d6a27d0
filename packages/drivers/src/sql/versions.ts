import { DriverError } from '../driver-error.ts'

/** A database product. */
export type SqlProduct = 'PostgreSQL' | 'MySQL' | 'MariaDB' | 'SQLite'

/** A server's product and version. */
export interface SqlServer {
  readonly product: SqlProduct
  /** Numbers with dots, such as `10.11.6`. */
  readonly version: string
}

/** The oldest supported version of each product, such as `{ PostgreSQL: '13' }`. */
export type SqlVersions = { readonly [Product in SqlProduct]?: string }

/** The minimum versions for any use of a driver. Some features need newer ones. */
export const oldestVersions: Required<SqlVersions> = {
  PostgreSQL: '10',
  MySQL: '5.7',
  MariaDB: '10.3',
  SQLite: '3.35',
}

/** Parses a version as the server prints it. `undefined` if it has no number. */
export function serverOf(product: SqlProduct, text: string | null = null): SqlServer | undefined {
  // Proxies repeat the prefix that MariaDB 10 sends for the sake of old replicas.
  const [version] = /\d+(?:\.\d+)*/.exec(text?.replace(/^5\.5\.5-/, '') ?? '') ?? []
  return version === undefined ? undefined : { product, version }
}

/** @throws {DriverError} `unsupported-server`. */
export function checkVersion(
  server: SqlServer | undefined,
  feature: string,
  versions: SqlVersions,
): void {
  const oldest = server && versions[server.product]
  if (server === undefined || oldest === undefined || !isBefore(server.version, oldest)) return
  const text = `${feature} needs ${server.product} ${oldest} or later, but the server has version ${server.version}`
  throw new DriverError('unsupported-server', text)
}

export function isBefore(version: string, other: string): boolean {
  const parts = version.split('.').map(Number)
  const differences = other.split('.').map((part, index) => (parts[index] ?? 0) - Number(part))
  return (differences.find((difference) => difference !== 0) ?? 0) < 0
}
