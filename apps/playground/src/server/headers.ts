import type { ServerResponse } from 'node:http'

const policy = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' data:",
  "font-src 'self'",
  "connect-src 'self'",
  "worker-src 'self'",
  "frame-src 'self'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ')

/** The frame that runs submitted code has no origin. The rest of its policy is in its file, for static hosts. */
const sandboxPolicy = "frame-ancestors 'self'; sandbox allow-scripts"

/** Sets the headers of every response. The page may run its own scripts, workers and frames, and nothing else. */
export function setSecurityHeaders(url: string | undefined, response: ServerResponse): void {
  response.setHeader('Content-Security-Policy', url === '/sandbox.html' ? sandboxPolicy : policy)
  response.setHeader('X-Content-Type-Options', 'nosniff')
  response.setHeader('Referrer-Policy', 'no-referrer')
  response.setHeader('Cross-Origin-Opener-Policy', 'same-origin')
  response.setHeader('Cross-Origin-Resource-Policy', 'same-origin')
}
