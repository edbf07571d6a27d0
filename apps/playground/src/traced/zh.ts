import type { Sentences } from '@lockstep/sim'

/** Chinese templates for the verdict on a traced experiment. */
export const tracedZh: Sentences = {
  'traced.holds': '运行过程与讲述的一致。',
  'traced.differs': '运行过程与讲述的不一致。第 {n} 步应为 {expected}，实际为 {seen}。',
}
