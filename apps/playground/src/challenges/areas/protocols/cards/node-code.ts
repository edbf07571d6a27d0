/** The code of an answer to a protocol challenge, around the body of its function. */
export function nodeCode(body: string): string {
  return `
import type { AsyncNode } from '@lockstep/sim'

export function node(self: AsyncNode) {${body}
}`
}

/** What all protocol challenges have. */
export const ofProtocols = { area: 'protocols', pictures: ['lanes', 'boxes'] } as const
