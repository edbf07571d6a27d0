/** The options that name the certificates of the links between nodes. */
import { readFileSync } from 'node:fs'
import type { TlsOptions } from '@lockstep/host'
import { messageOf } from '@lockstep/process/async'
import { type Command, InvalidArgumentError, Option } from 'commander'

/** The contents of the files. */
export interface TlsFiles {
  readonly tlsCert?: Buffer
  readonly tlsKey?: Buffer
  readonly tlsCa?: Buffer
}

/** Reads the file that an option names. */
export function pemFile(path: string): Buffer {
  try {
    return readFileSync(path)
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
    .addOption(file('ca', 'the authority that signs the certificates of nodes and clients'))
}

/** The certificates; `undefined` if no file was named. */
export function tlsOf({ tlsCert: cert, tlsKey: key, tlsCa: ca }: TlsFiles): TlsOptions | undefined {
  return (cert ?? key ?? ca) === undefined ? undefined : { cert, key, ca }
}
