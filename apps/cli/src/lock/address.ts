import { readFileSync } from 'node:fs'
import type { EtcdTls } from '@lockstep/lock/node'
import { messageOf } from '@lockstep/process/async'
import { UsageError } from '../terminal/usage.ts'

const kinds = {
  redis: 'redis',
  rediss: 'redis',
  etcd: 'etcd',
  etcds: 'etcd',
  zookeeper: 'zookeeper',
  postgres: 'postgres',
  postgresql: 'postgres',
} as const

/** The files for TLS, by the names of their options. */
export type TlsFiles = Partial<Readonly<Record<'cacert' | 'cert' | 'key', string>>>

/** The address of a lock store. `url` and `userInfo` can have a password, so no message shows them. */
export interface Address {
  readonly kind: (typeof kinds)[keyof typeof kinds]
  readonly url: string
  readonly isTls: boolean
  /** `user:password`, as it appears in the URL. */
  readonly userInfo: string | undefined
  /** What follows the scheme and the user. */
  readonly hosts: string
  readonly tls: EtcdTls | undefined
}

/** Parses `--at`. A value from a secrets file often ends in a newline. */
export function addressOf(text: string, files: TlsFiles): Address {
  const url = text.trim()
  const [, scheme = '', userInfo, hosts = ''] = /^(\w+):\/\/(?:(.*)@)?(.*)$/.exec(url) ?? []
  if (!Object.hasOwn(kinds, scheme) || hosts === '') {
    throw new UsageError(
      '--at names no store of locks. Write redis://HOST:6379, etcd://HOST:2379, zookeeper://HOST:2181 or postgres://USER@HOST/DATABASE.',
    )
  }
  const kind = kinds[scheme as keyof typeof kinds]
  if (kind === 'redis' && !URL.canParse(url)) {
    throw new UsageError(
      '--at is not a valid URL. Write special characters of a password as %2F and so on.',
    )
  }
  const isTls = scheme === 'rediss' || scheme === 'etcds'
  return { kind, url, isTls, userInfo, hosts, tls: tlsOf(files, isTls) }
}

function tlsOf({ cacert, cert, key }: TlsFiles, isTls: boolean): EtcdTls | undefined {
  if ((cacert ?? cert ?? key) === undefined) return undefined
  if (!isTls) {
    throw new UsageError(
      '--cacert, --cert and --key need etcds:// or rediss://. PostgreSQL takes sslrootcert, sslcert and sslkey in its URL.',
    )
  }
  if ((cert === undefined) !== (key === undefined))
    throw new UsageError('--cert and --key need each other.')
  return { ca: read('cacert', cacert), cert: read('cert', cert), key: read('key', key) }
}

function read(option: string, path: string | undefined): Buffer | undefined {
  try {
    return path === undefined ? undefined : readFileSync(path)
  } catch (error) {
    throw new UsageError(`--${option}: ${messageOf(error)}`)
  }
}
