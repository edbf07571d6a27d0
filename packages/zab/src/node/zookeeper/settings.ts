import { option, type OptionRules } from '@lockstep/process/async'

/** How a server treats ZooKeeper's clients. A setting that ZooKeeper also has keeps its name. */
export interface ClientPortSettings {
  /** The most connections from one IP address. Default: 0, which is no limit. */
  readonly maxClientCnxns: number
  /** The most connections of all clients together. Default: 20,000. */
  readonly maxCnxns: number
  /** The most bytes of a request, as `jute.maxbuffer`. The default is also the most: 1,048,575. */
  readonly maxBuffer: number
  /** The most watched paths of all connections together. Default: 1,000,000. */
  readonly watchesMax: number
  /**
   * The four-letter words that are answered beside `srvr`, or `['*']` for all. By default clients on this
   * machine may use all.
   */
  readonly fourLetterWords?: readonly string[] | undefined
  /** A user whom no ACL stops: `user:` and the SHA-1 of `user:password` in Base64. Nobody by default. */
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
