/** As in etcd, each flag can also be an environment variable, such as `ETCD_DATA_DIR`. An empty one is not set. */
import type { Option } from 'commander'
import { UsageError } from '../terminal/usage.ts'

type Variables = Readonly<Record<string, string | undefined>>

/**
 * The flags of etcd 3.3 to 3.6 that Lockstep lacks, and without which a member would admit other clients, have other
 * limits, or use other data or another cluster. Each has the values under which it makes no difference.
 */
const unsupportedFlags: Readonly<Record<string, readonly string[]>> = {
  'auto-tls': ['false', '0'],
  'ca-file': [],
  'cipher-suites': [],
  'client-cert-allowed-hostname': [],
  'client-cert-file': [],
  'client-crl-file': [],
  'client-key-file': [],
  'config-file': [],
  discovery: [],
  'discovery-endpoints': [],
  'discovery-srv': [],
  'discovery-token': [],
  'enable-grpc-gateway': ['true', '1'],
  'force-new-cluster': ['false', '0'],
  'host-whitelist': ['*'],
  'listen-client-http-urls': [],
  'max-request-bytes': ['1572864'],
  'max-txn-ops': ['128'],
  'peer-auto-tls': ['false', '0'],
  'peer-ca-file': [],
  'peer-cert-allowed-cn': [],
  'peer-cert-allowed-hostname': [],
  'peer-client-cert-file': [],
  'peer-client-key-file': [],
  'peer-crl-file': [],
  proxy: ['off'],
  'tls-max-version': ['tls1.3'],
  'tls-min-version': ['tls1.2'],
  'wal-dir': [],
}

function variableOf(flag: string): string {
  return `ETCD_${flag.replaceAll('-', '_').toUpperCase()}`
}

/** Lets an option be read from its variable. */
export function withVariable(option: Option): Option {
  const name = variableOf(option.name())
  return process.env[name] === '' ? option : option.env(name)
}

/**
 * The variables that begin with `ETCD_` and that none of the options reads. Kubernetes sets such ones for a service
 * named etcd.
 *
 * @throws {UsageError} if the member must not run without one of them.
 */
export function ignoredVariables(options: readonly Option[], variables: Variables): string[] {
  for (const [flag, harmless] of Object.entries(unsupportedFlags)) {
    const name = variableOf(flag)
    const value = variables[name]?.toLowerCase() ?? ''
    if (value !== '' && !harmless.includes(value))
      throw new UsageError(`${name} is set, and Lockstep lacks --${flag}. Unset it to run without.`)
  }
  const read = new Set(options.map(({ envVar }) => envVar))
  return Object.keys(variables).filter(
    (name) => name.startsWith('ETCD_') && variables[name] !== '' && !read.has(name),
  )
}
