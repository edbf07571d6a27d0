import { messageOf } from '@lockstep/process/async'
import { needsToken } from './failures.ts'

/** A user's auth token. It is renewed when etcd rejects it, because only etcd knows when it expires. */
export class Login {
  readonly #authenticate: () => Promise<string>
  #token: Promise<string | undefined> | undefined

  constructor(authenticate: () => Promise<string>) {
    this.#authenticate = authenticate
  }

  /** Sends a request with the token. If etcd rejects the token, the request has not run, so it is retried. */
  async send<Reply>(request: (token: string | undefined) => Promise<Reply>): Promise<Reply> {
    const used = this.#current()
    const token = await used
    try {
      return await request(token)
    } catch (error) {
      if (!needsToken(error)) throw error
      // All requests that have failed with one token share the next one.
      if (this.#token === used) this.#token = undefined
      return await request(await this.#current())
    }
  }

  #current(): Promise<string | undefined> {
    this.#token ??= this.#authenticate().catch((error: unknown) => {
      // Applications get their passwords before an operator enables authentication.
      if (messageOf(error).includes('authentication is not enabled')) return undefined
      this.#token = undefined
      throw error
    })
    return this.#token
  }
}
