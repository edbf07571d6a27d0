import type { Sentences } from '@lockstep/sim'

/** Chinese templates for the verdict on a traced experiment. */
export const tracedZh: Sentences = {
  'traced.holds': '调用序列与预期一致。',
  'traced.differs': '调用序列与预期不一致。第 {n} 步应为 {expected}，实际为 {seen}。',
}
