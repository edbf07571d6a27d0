import type { Phrases } from '@lockstep/sim'

/** Commands of the log and operations. Those that a person can type stay as they are typed. */
const asked: Phrases = [
  ['no-op', '空操作'],
  ['let time pass', '推进时间'],
  ['new limits', '新的限额'],
  ['open a session', '建立会话'],
  ['members: {members}', '成员：{members}'],
  ['{voters}; before {before}', '{voters|、}（之前是 {before|、}）'],
  ['{voters}; learners {learners}', '{voters|、}（学习者 {learners|、}）'],
  [
    '{voters}; before {before}; learners {learners}',
    '{voters|、}（之前是 {before|、}；学习者 {learners|、}）',
  ],
  ['grant a lease of {#ms} ms', '授予 {ms} 毫秒的租约'],
  ['revoke lease {#lease}', '撤销租约 {lease}'],
  ['keep lease {#lease} alive', '续约 {lease}'],
  ['time to live of lease {#lease}', '租约 {lease} 的剩余时间'],
  ['list leases', '列出租约'],
  ['raise the NOSPACE alarm', '触发 NOSPACE 告警'],
  ['clear the NOSPACE alarm', '解除 NOSPACE 告警'],
  ['publish the URLs of {member}', '发布 {member} 的 URL'],
  ['watch', '监听'],
  ['cas {key}: nothing to {value}', 'cas {key}：无 → {value}'],
  ['cas {key}: {from} to {to}', 'cas {key}：{from} → {to}'],
  ['range all keys', 'range 所有键'],
  ['txn {steps}', '事务：{steps}'],
  ['txn if {condition} then {steps}', '事务：若 {condition}，则 {steps}'],
  [
    'txn if {condition} then {steps} else {others}',
    '事务：若 {condition}，则 {steps}，否则 {others}',
  ],
  ['{key} = {value} if {other} = nothing', '{key} = {value}（若 {other} 不存在）'],
  ['{key} version = {#n}', '{key} 的版本 = {n}'],
  ['{steps}, by force', '{steps}（强制）'],
]

const answers: Phrases = [
  ['{operation} → {answer}', '{operation} → {answer}'],
  [
    '{operation} → {events} (revisions {#from} to {#to})',
    '{operation} → {events}（版本号 {from} 到 {to}）',
  ],
  ['there are still leases', '仍有租约存在'],
  ['wait until no lease is left', '等到没有任何租约'],
  ['watch → compacted at {#revision}', '监听 → 已压缩到 {revision}'],
  ['nothing', '无'],
  ['none', '无'],
  ['done', '完成'],
  ['deleted', '已删除'],
  ['{#n} deleted', '删除了 {n} 个'],
  ['was not there', '原本不存在'],
  ['swapped', '已交换'],
  ['not swapped', '未交换'],
  ['no such lease', '没有这个租约'],
  ['lease {#lease} for {#ms} ms', '租约 {lease}，{ms} 毫秒'],
  ['{#ms} of {#granted} ms', '{granted} 毫秒中的 {ms} 毫秒'],
]

/** Operations and their answers. */
export const operations: Phrases = [...asked, ...answers]
