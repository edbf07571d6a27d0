/** Minimal declarations for untyped packages. */

declare module 'express' {
  import type { RequestListener } from 'node:http'

  interface Request {
    readonly params: Readonly<Record<string, string>>
  }
  interface Response {
    json(body: unknown): void
  }
  type Express = RequestListener & {
    disable(setting: string): void
    get(path: string, handle: (request: Request, response: Response) => void): void
  }
  export default function express(): Express
}
