import { option, type OptionRules } from '@lockstep/process/async'

/** How a server treats ZooKeeper's clients. A setting that ZooKeeper also has keeps its name. */
export interface ClientPortSettings {
  /** The maximum number of connections per IP address. Default: 0, which is no limit. */
  readonly maxClientCnxns: number
  /** The maximum total number of connections. Default: 20,000. */
  readonly maxCnxns: number
  /** The size limit of a request, like `jute.maxbuffer`. The default is also the maximum: 1,048,575. */
  readonly maxBuffer: number
  /**
   * The limit on watched paths at a server. Another 50% are reserved for connections that hold less than
   * 1% of it. Default: 1,000,000.
   */
  readonly watchesMax: number
  /**
   * The four-letter words enabled in addition to `srvr`, or `['*']` for all. By default clients on this
   * machine may use all.
   */
  readonly fourLetterWords?: readonly string[] | undefined
  /** The superuser, who bypasses all ACLs: `user:` and the SHA-1 of `user:password` in Base64. None by default. */
  readonly superDigest?: string | undefined
  /** Whether the hard limits of `setquota` reject writes. Default: `false`. */
  readonly enforceQuota: boolean
  /** Whether `reconfig` checks its input and the ACL before it is refused. Default: `false`. */
  readonly reconfigEnabled: boolean
}

export const clientPortDefaults: ClientPortSettings = {
  maxClientCnxns: 0,
  maxCnxns: 20_000,
  maxBuffer: 0xf_ffff,
  watchesMax: 1_000_000,
  enforceQuota: false,
  reconfigEnabled: false,
}

export const clientPortRules: OptionRules<Partial<ClientPortSettings>> = {
  maxClientCnxns: option.count({ min: 0 }),
  maxCnxns: option.count(),
  maxBuffer: option.count({ min: 1024, max: clientPortDefaults.maxBuffer }),
  watchesMax: option.count(),
  fourLetterWords: (words) => (Array.isArray(words ?? []) ? undefined : 'an array of words'),
  superDigest: (digest) =>
    digest === undefined || (typeof digest === 'string' && /^[^:]+:[\w+/]{27}=$/.test(digest))
      ? undefined
      : `a user, a colon, and the SHA-1 of 'user:password' in Base64`,
  enforceQuota: option.flag,
  reconfigEnabled: option.flag,
}
