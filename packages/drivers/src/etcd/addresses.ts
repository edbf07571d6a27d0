import { DriverError } from '../driver-error.ts'

/** A user of etcd. */
interface Credentials {
  readonly name: string
  readonly password: string
}

/** The endpoints of a cluster. The URLs have no credentials, so error messages may show them. */
export interface Addresses {
  readonly urls: readonly string[]
  readonly credentials: Credentials | undefined
}

/**
 * Parses endpoints leniently: with commas, spaces, a trailing slash, or `user:password@`.
 *
 * @throws {DriverError} `unsupported-client`. Its message shows no address, because of the password.
 */
export function addressesOf(given: string | readonly string[]): Addresses {
  const parts = [given].flat().flatMap((text) => text.split(/,\s*(?=https?:\/\/)/))
  const parsed = parts.map(
    (part) => /^(https?:\/\/)?(?:(.*)@)?([^@]*?)\/*$/.exec(part.trim()) ?? [],
  )
  // A string without a scheme or a port may be a path, which a browser's `fetch` resolves.
  const isInvalid = ([, scheme, userInfo, host = '']: readonly (string | undefined)[]): boolean =>
    host === '' ||
    /[,\s]/.test(host) ||
    (scheme === undefined && (userInfo !== undefined || host.includes(':')))
  if (parsed.length === 0 || parsed.some(isInvalid)) {
    const text =
      "each address of etcd must be a URL, such as 'http://127.0.0.1:2379' or 'https://etcd-1:2379'"
    throw new DriverError('unsupported-client', text)
  }
  const userInfo = parsed.find((found) => found[2] !== undefined)?.[2]
  const [name = '', ...password] = userInfo?.split(':') ?? []
  return {
    urls: parsed.map(([, scheme = '', , host]) => `${scheme}${host}`),
    credentials:
      userInfo === undefined
        ? undefined
        : { name: decoded(name), password: decoded(password.join(':')) },
  }
}

/** A password with a bare percent sign was not encoded. */
function decoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}
