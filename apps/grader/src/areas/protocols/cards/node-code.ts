/** Wraps a function body in the module that a protocol challenge expects. */
export function nodeCode(body: string): string {
  return `
import type { AsyncNode } from '@lockstep/sim'

export function node(self: AsyncNode) {${body}
}`
}

/** Card fields shared by all protocol challenges. */
export const protocolDefaults = { area: 'protocols', pictures: ['lanes', 'boxes'] } as const
