import type { Phrases } from '@lockstep/sim'

/** Names of judges and invariants. */
export const verdicts: Phrases = [
  ['watches', '监听'],
  ['election safety', '选举安全性'],
  ['leader append-only', 'Leader 只追加'],
  ['log matching', '日志匹配'],
  ['leader completeness', 'Leader 完整性'],
  ['state-machine safety', '状态机安全性'],
  ['equal states', '状态相同'],
  ['cut at a conflict', '只在冲突处删除'],
  ['a term never goes back', '任期不会倒退'],
  ['a commit index never goes back', '提交位置不会倒退'],
  ['terms never go back on disk', '磁盘上的任期不会倒退'],
]
