import type { OptionRule } from '@lockstep/process/async'
import { ServiceError } from './service-error.ts'
import { Key, type TokenUse } from './token.ts'

/**
 * The secrets of a service's callers, by the name of the coordinator whose transactions they may propagate. A
 * name may end in `*`. A list admits several callers, or an old and a new secret.
 */
export type Secrets = Readonly<Record<string, string | readonly string[]>>

const secretMin = 16
const isSecret = (value: unknown): boolean =>
  typeof value === 'string' && value.trim().length >= secretMin

export const secretRule: OptionRule = (value) =>
  isSecret(value) ? undefined : `a random string of at least ${secretMin} characters`

export const serviceNameRule: OptionRule = (value) =>
  typeof value === 'string' && /^[\w-]{1,24}$/.test(value)
    ? undefined
    : "1 to 24 letters, digits, '_' and '-'"

export const secretsRule: OptionRule = (value) => {
  const entries = Array.isArray(value) ? [] : Object.entries(Object(value) as object)
  const isValid = ([name, secrets]: readonly [string, unknown]): boolean =>
    /^(?:[\w.-]+\*?|\*)$/.test(name) && [secrets].flat().every(isSecret)
  return entries.length > 0 && entries.every(isValid)
    ? undefined
    : `an object with the names of coordinators, each with random strings of at least ${secretMin} characters`
}

/** A caller, identified by its secret. */
export interface Caller {
  readonly key: Key
  /** @throws {ServiceError} `forbidden`. */
  authorize(coordinator: string): void
}

/** The callers that a service admits. */
export class Callers {
  readonly #service: string
  readonly #callers: readonly Caller[]

  constructor(service: string, secrets: Secrets) {
    const names = new Map<string, readonly string[]>()
    for (const [name, own] of Object.entries(secrets))
      for (const secret of [own].flat().map((text) => text.trim()))
        names.set(secret, [...(names.get(secret) ?? []), name])
    this.#service = service
    this.#callers = Array.from(names, ([secret, patterns]) => ({
      key: new Key(service, secret),
      authorize: (coordinator) => {
        if (patterns.some((pattern) => fits(coordinator, pattern))) return
        const text = `'${service}' does not accept this secret for the coordinator '${coordinator}'`
        throw new ServiceError('forbidden', text)
      },
    }))
  }

  /**
   * Finds the caller that signed a token.
   *
   * @throws {ServiceError} `too-large` or `unauthenticated`.
   */
  signerOf(use: TokenUse, token: string, lengthMax: number): Caller {
    if (token.length > lengthMax)
      throw new ServiceError('too-large', `a token may have ${lengthMax} characters`)
    const caller = this.#callers.find(({ key }) => key.hasSigned(use, token))
    if (caller !== undefined) return caller
    const text = `the token was not signed for '${this.#service}' with one of its secrets`
    throw new ServiceError('unauthenticated', text)
  }
}

function fits(coordinator: string, pattern: string): boolean {
  return pattern.endsWith('*')
    ? coordinator.startsWith(pattern.slice(0, -1))
    : coordinator === pattern
}
