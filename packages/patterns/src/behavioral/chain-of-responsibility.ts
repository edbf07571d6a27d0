/**
 * Chain of responsibility: each link handles a request, or passes it to the next link.
 *
 * ```text
 * request  ──▶ link 1 ──▶ link 2 ──▶ link 3
 * response ◀── link 1 ◀── link 2 ◀──┘
 * ```
 *
 * A handler often needs logging, authorization, caching and retries around it. Each of these steps becomes a
 * link of its own. Requests pass the links in order, and responses come back in reverse order. Errors take
 * the same way back: a link sees them as a rejection of `next`.
 *
 * When not to use it: if every step always runs and no step looks at the response, use a list of functions.
 * If the kind of the request decides, use a map.
 *
 * Lockstep has the idea in `apps/playground/src/server/server.ts`: headers, method, static files and 'not
 * found'. Each step answers a request or hands it on.
 */

/** Handles a request. `Answer` is the type of the response. */
export type Handler<Request, Answer> = (request: Request) => Promise<Answer>

/**
 * One step of a chain, also known as middleware.
 *
 * A link responds itself, throws, or calls `next` once. It may change both the request and the response.
 */
export type Link<Request, Answer> = (
  request: Request,
  next: Handler<Request, Answer>,
) => Promise<Answer> | Answer

/**
 * A chain was misused.
 *
 * - `next-twice`: a link called `next` again, and the rest of the chain would have run twice.
 * - `unhandled`: no link responded.
 *
 * @example
 * ```ts
 * import { chain, ChainError, handler } from '@lockstep/patterns/behavioral/chain-of-responsibility'
 *
 * const empty = handler(chain<string, number>())
 * await empty('x').then(
 *   () => Promise.reject(new Error('an empty chain cannot answer')),
 *   (error: unknown) => {
 *     if (!(error instanceof ChainError) || error.code !== 'unhandled') throw error
 *   },
 * )
 * ```
 */
export class ChainError extends Error {
  override readonly name = 'ChainError'
  readonly code: 'next-twice' | 'unhandled'

  constructor(code: ChainError['code'], message: string) {
    super(message)
    this.code = code
  }
}

/**
 * Composes several links into one.
 *
 * A chain of chains behaves like one chain of all their links. An empty chain passes every request on.
 *
 * @example
 * ```ts
 * import { chain, handler } from '@lockstep/patterns/behavioral/chain-of-responsibility'
 *
 * const handle = handler(
 *   chain<string, string>(
 *     async (request, next) => `<${await next(request)}>`,
 *     (request, next) => (request === '' ? 'nothing' : next(request.trim())),
 *     (request) => request.toUpperCase(),
 *   ),
 * )
 * const answers = [await handle(' a '), await handle('')]
 * if (answers.join() !== '<A>,<nothing>') throw new Error(answers.join())
 * ```
 */
export function chain<Request, Answer>(
  ...links: readonly Link<Request, Answer>[]
): Link<Request, Answer> {
  return (request, end) => {
    const run = (index: number, current: Request): Promise<Answer> => {
      const link = links[index]
      if (link === undefined) return end(current)
      let called = false
      const next: Handler<Request, Answer> = (forwarded) => {
        if (called) return Promise.reject(nextTwice(index))
        called = true
        return run(index + 1, forwarded)
      }
      try {
        return Promise.resolve(link(current, next))
      } catch (error) {
        return Promise.reject(error)
      }
    }
    return run(0, request)
  }
}

function nextTwice(index: number): ChainError {
  return new ChainError('next-twice', `link ${index} called next a second time`)
}

/**
 * Turns a chain into a handler. The handler rejects with `unhandled` if no link responds.
 *
 * @example
 * ```ts
 * import { handler } from '@lockstep/patterns/behavioral/chain-of-responsibility'
 *
 * const double = handler<number, number>((request) => request * 2)
 * if ((await double(4)) !== 8) throw new Error('4 doubled is 8')
 * ```
 */
export function handler<Request, Answer>(link: Link<Request, Answer>): Handler<Request, Answer> {
  const composed = chain(link)
  return (request) =>
    Promise.resolve(
      composed(request, () =>
        Promise.reject(new ChainError('unhandled', 'no link of the chain handled the request')),
      ),
    )
}
