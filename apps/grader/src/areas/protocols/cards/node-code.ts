/** Wraps a function body in the module that a protocol challenge expects. */
export function nodeCode(body: string): string {
  return `
import type { AsyncNode } from '@lockstep/sim'

export function node(self: AsyncNode) {${body}
}`
}

/** Card fields shared by all protocol challenges. */
export const protocolDefaults = { area: 'protocols', pictures: ['lanes', 'boxes'] } as const

/** The last paragraph of each protocol's task. */
export const runLimits = {
  en: 'A run may take 40,000 steps, and a message or a durable value may have 20,000 parts.',
  zh: '一次运行最多 40,000 步，一条消息或一个持久值最多包含 20,000 个元素。',
} as const
