/** ZooKeeper's security settings that this server lacks. It refuses to start rather than ignore them. */
import { UsageError } from '../terminal/usage.ts'

interface Restriction {
  /** The value under which the setting restricts nothing, in lower case. */
  readonly harmless: string
  /** The missing feature, as a phrase for the error message. */
  readonly missingFeature: string
}

const clientAuth = 'demand authentication'
const quorumAuth = 'use SASL between servers, which authenticate by --secret-file'

const restrictions: Readonly<Record<string, Restriction>> = {
  sessionRequireClientSASLAuth: { harmless: 'false', missingFeature: clientAuth },
  'enforce.auth.enabled': { harmless: 'false', missingFeature: clientAuth },
  // ZooKeeper has no such setting, but many guides say that it demands SASL.
  requireClientAuthScheme: { harmless: '', missingFeature: clientAuth },
  'quorum.auth.serverRequireSasl': { harmless: 'false', missingFeature: quorumAuth },
  'quorum.auth.learnerRequireSasl': { harmless: 'false', missingFeature: quorumAuth },
  sslQuorum: { harmless: 'false', missingFeature: "use ZooKeeper's key stores between servers" },
  'DigestAuthenticationProvider.enabled': {
    harmless: 'true',
    missingFeature: 'turn the scheme digest off',
  },
  'DigestAuthenticationProvider.digestAlg': {
    harmless: 'sha1',
    missingFeature: 'use another digest',
  },
}

/** `take` gives the value of a setting, if it has one. */
export function refuseRestrictions(take: (name: string) => string | undefined): void {
  for (const [name, { harmless, missingFeature }] of Object.entries(restrictions)) {
    const value = take(name)?.toLowerCase().replace('sha-1', 'sha1') ?? harmless
    if (value !== harmless)
      throw new UsageError(`This server cannot ${missingFeature}. Remove ${name} to run without.`)
  }
}
