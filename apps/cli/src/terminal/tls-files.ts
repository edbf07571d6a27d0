/** The options that name the certificates of the links between nodes. */
import { readFileSync, statSync } from 'node:fs'
import type { TlsOptions } from '@lockstep/host'
import { messageOf } from '@lockstep/process/async'
import { type Command, InvalidArgumentError, Option } from 'commander'

/** The paths of the files. */
export interface TlsFiles {
  readonly tlsCert?: string | undefined
  readonly tlsKey?: string | undefined
  readonly tlsCa?: string | undefined
}

/** Cached contents of pipes, which can be read only once. */
const piped = new Map<string, Buffer>()

function contentOf(path: string): Buffer {
  const known = piped.get(path)
  if (known !== undefined) return known
  const content = readFileSync(path)
  if (!statSync(path).isFile()) piped.set(path, content)
  return content
}

/** Checks that the file of an option can be read, and returns its path. */
export function pemFile(path: string): string {
  try {
    contentOf(path)
    return path
  } catch (error) {
    throw new InvalidArgumentError(`${messageOf(error)}.`)
  }
}

/** Adds the options. A container sets their variables once, for the node and for its operator. */
export function withTlsFiles(command: Command): Command {
  const file = (name: string, text: string): Option =>
    new Option(`--tls-${name} <file>`, text)
      .env(`LOCKSTEP_TLS_${name.toUpperCase()}`)
      .argParser(pemFile)
  return command
    .addOption(file('cert', 'use TLS, with this certificate in PEM'))
    .addOption(file('key', 'the private key of that certificate'))
    .addOption(file('ca', 'the CA that signs the certificates of nodes and clients'))
}

/** The certificates, which are read again for each connection; `undefined` if no file was named. */
export function tlsOf({ tlsCert, tlsKey, tlsCa }: TlsFiles): TlsOptions | undefined {
  if ((tlsCert ?? tlsKey ?? tlsCa) === undefined) return undefined
  const read = (path: string | undefined): Buffer | undefined =>
    path === undefined ? undefined : contentOf(path)
  const renew = (): TlsOptions => ({ cert: read(tlsCert), key: read(tlsKey), ca: read(tlsCa) })
  return { ...renew(), renew }
}
