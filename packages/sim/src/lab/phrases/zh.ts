import { commonSentencesEn } from '../sentences/en.ts'
import { commonSentencesZh } from '../sentences/zh.ts'
import type { Phrases } from '../words.ts'

/** The kit's own sentences, for labs that take them as English text from `commonSentence` and `commonTelling`. */
const events: Phrases = [
  ['.', '。'],
  ['there is no node {id}; ask one of: {ids}', '没有节点 {id}；可以请求的节点：{ids|、}'],
  ['the client crashed', '客户端崩溃了'],
  ['{node} threw: {error}', '{node} 抛出异常：{error}'],
  ...Object.entries(commonSentencesEn).map(([code, english]): Phrases[number] => [
    english.replaceAll('{@', '{'),
    (commonSentencesZh[code] ?? english).replaceAll(/\{@?(\w+)\}/g, (_, name: string) =>
      name.endsWith('s') ? `{${name}|、}` : `{${name}}`,
    ),
  ]),
]

/** Names of judges and invariants. */
const judges: Phrases = [
  ['linearizability', '线性一致性'],
  ['uniqueness', '唯一性'],
  ['order', '顺序'],
  ['field truth', '字段真实性'],
  ['liveness', '活性'],
  ['no process throws', '进程不抛出异常'],
  ['no client throws', '客户端不抛出异常'],
]

const verdicts: Phrases = [
  ['There is nothing to judge yet.', '还没有可以检查的内容。'],
  [
    'Client {client} waits for something outside of the simulated world',
    '客户端 {client} 在等待模拟世界之外的东西',
  ],
  [
    'Event {#n} of the schedule cannot happen, so the run went on without the rest',
    '调度序列中的第 {n} 个事件无法发生，因此运行跳过了其余事件',
  ],
  ['The run was ended at its limit of {#n} steps', '运行达到 {n} 步的上限，已被终止'],
  ['The run was ended at its limit of {#n} events', '运行达到 {n} 个事件的上限，已被终止'],
]

/** Operations as evidence. They keep their order, because a key or a value may contain a comma. */
const operations: Phrases = [
  ['put {value} by {client}', 'put {value}（{client}）'],
  ['write {value} by {client}', 'write {value}（{client}）'],
  ['{operation} by {client} (outcome unknown)', '{operation}（{client}）结果未知'],
  ['{operation} by {client} returned {value}', '{operation}（{client}）返回 {value}'],
  ['{operation} by {client} found a value', '{operation}（{client}）找到了值'],
  ['{operation} by {client} found nothing', '{operation}（{client}）没有找到值'],
  ['{operation} by {client} swapped', '{operation}（{client}）交换成功'],
  ['{operation} by {client} did not swap', '{operation}（{client}）没有交换'],
  ['{operation} by {client} wrote', '{operation}（{client}）写入成功'],
  ['{operation} by {client} did not write', '{operation}（{client}）没有写入'],
  ['cas {from} to {to}', 'cas {from} → {to}'],
  ['nothing', '空值'],
  ['{#n} times', '{n} 次'],
  ['{#n} other', '另外 {n} 个操作'],
  ['{#n} others', '另外 {n} 个操作'],
]

const linearizability: Phrases = [
  ['Linearizable: {operations}', '满足线性一致：{operations}'],
  ['Linearizable: {operations} on {parts}', '满足线性一致：{parts}上的 {operations}'],
  ['{#n} operation', '{n} 个操作'],
  ['{#n} operations', '{n} 个操作'],
  ['{#n} key', '{n} 个键'],
  ['{#n} keys', '{n} 个键'],
  ['key {key}', '键 {key}'],
  ['Not linearizable: {clause}', '不满足线性一致：{clause}'],
  [
    'Not linearizable: {last}, which no other operation can explain',
    '不满足线性一致：{last}，其他操作都无法解释它',
  ],
  ['Not linearizable: {last} after {before}', '不满足线性一致：{last}；此前有 {before|、}'],
  [
    'Not linearizable: {last}, at the same time as {beside}',
    '不满足线性一致：{last}；同时有 {beside|、}',
  ],
  [
    'Not linearizable: {last} after {before}, at the same time as {beside}',
    '不满足线性一致：{last}；此前有 {before|、}；同时有 {beside|、}',
  ],
  [
    'Not linearizable: key {key}: {last}, which no other operation can explain',
    '不满足线性一致：键 {key}：{last}，其他操作都无法解释它',
  ],
  [
    'Not linearizable: key {key}: {last} after {before}',
    '不满足线性一致：键 {key}：{last}；此前有 {before|、}',
  ],
  [
    'Not linearizable: key {key}: {last}, at the same time as {beside}',
    '不满足线性一致：键 {key}：{last}；同时有 {beside|、}',
  ],
  [
    'Not linearizable: key {key}: {last} after {before}, at the same time as {beside}',
    '不满足线性一致：键 {key}：{last}；此前有 {before|、}；同时有 {beside|、}',
  ],
  ['Unknown: no operation succeeded', '无法判定：没有任何操作成功'],
  ['Unknown: {operations}, and {reason}', '无法判定：{operations}，{reason}'],
  ['Unknown: key {key}: {operations}, and {reason}', '无法判定：键 {key}：{operations}，{reason}'],
  [
    'Unknown: key {key}: {operations}, and {reason}; {#n} of {keys} are linearizable',
    '无法判定：键 {key}：{operations}，{reason}；{keys}中有 {n} 个满足线性一致',
  ],
  [
    'Unknown: key {key}: {operations}, and {reason}; {#n} of {keys} is linearizable',
    '无法判定：键 {key}：{operations}，{reason}；{keys}中有 {n} 个满足线性一致',
  ],
  ['the limit of {limit} was reached', '已达到 {limit}的上限'],
  ['{#n} step', '{n} 步'],
  ['{#n} steps', '{n} 步'],
  ['{#n} remembered configurations', '{n} 个已记录的状态'],
  ['the search was told to stop', '搜索被要求停止'],
  ['the search has not ended', '搜索还没有结束'],
]

const ids: Phrases = [
  ['{#n} id', '{n} 个 id'],
  ['{#n} ids', '{n} 个 id'],
  ['{#n} source', '{n} 个来源'],
  ['{#n} sources', '{n} 个来源'],
  ['{#n} duplicate', '{n} 个重复'],
  ['{#n} duplicates', '{n} 个重复'],
  ['{#n} inversion', '{n} 处逆序'],
  ['{#n} inversions', '{n} 处逆序'],
  ['Unknown: no id was given', '无法判定：没有生成任何 id'],
  ['Unique: {ids} of {sources}', '唯一：{sources}的 {ids}'],
  [
    'Not unique: {duplicates} among {ids} of {sources}, the first is {id}, given by {givers}',
    '不唯一：{sources}的 {ids} 中有 {duplicates}，第一个是 {id}，由 {givers|、} 给出',
  ],
  ['In order: {ids} of {sources}', '有序：{sources}的 {ids}'],
  [
    'Not in order: {source} gave {id} after {before}; {inversions} among {ids} of {sources}',
    '无序：{source} 先给出 {before}，后给出 {id}；{sources}的 {ids} 中有 {inversions}',
  ],
  ['Fields are true: {ids}', '字段真实：{ids}'],
  [
    'Fields are not true: {id} says {lie}; {#n} among {ids}',
    '字段不真实：{id} 中写着{lie}；{ids} 中有 {n} 个如此',
  ],
  ['worker {#n}, but worker {#maker} made it', '机器号 {n}，但它由机器号 {maker} 生成'],
  ['a time {#n} ms ahead of the clock', '比时钟超前 {n} 毫秒的时间'],
  ['a time {#n} ms behind the clock', '比时钟落后 {n} 毫秒的时间'],
]

/** Why a scenario cannot run. */
const scenarios: Phrases = [
  ['{path}: expected {expected}, found {found}', '{path}：应为 {expected}，实际为 {found}'],
  [
    '{path}: expected no flaws in the protocol of a textbook, found {found}',
    '{path}：教科书版本的协议没有可以破坏的规则，实际为 {found}',
  ],
  ['{path}: expected an object, found {found}', '{path}：应为对象，实际为 {found}'],
  ['{path}: expected a whole number, found {found}', '{path}：应为整数，实际为 {found}'],
  ['{path}: expected text, found {found}', '{path}：应为文本，实际为 {found}'],
  ['{path}: expected no such field, found {found}', '{path}：不应有这个字段，实际为 {found}'],
  ['{path}: expected at least {least}, found {found}', '{path}：至少应为 {least}，实际为 {found}'],
  ['{path}: expected at most {most}, found {found}', '{path}：最多应为 {most}，实际为 {found}'],
  [
    '{path}: expected one of {names}, found {found}',
    '{path}：应为 {names|、} 之一，实际为 {found}',
  ],
  [
    '{path}: expected a time before healMs ({#ms}), found {found}',
    '{path}：应早于 healMs（{ms}），实际为 {found}',
  ],
  [
    '{path}: expected a whole link, as it was shared, found {found}',
    '{path}：应为分享时的完整链接，实际为 {found}',
  ],
]

/** What a lab shows if it says nothing special. */
const pictures: Phrases = [
  ['node', '节点'],
  ['a node', '节点'],
  ['a message', '消息'],
  ['epoch {#n}', 'epoch {n}'],
  [
    'Clients work while nodes crash, links fail and clocks go wrong.',
    '节点崩溃、链路故障、时钟出错时，客户端仍在工作。',
  ],
  ['Every rule must hold.', '每条规则都必须成立。'],
]

/** The Chinese of the simulator's and the checkers' English, for labs and records that have no facts. */
export const commonPhrasesZh: Phrases = [
  ...events,
  ...judges,
  ...verdicts,
  ...operations,
  ...linearizability,
  ...ids,
  ...scenarios,
  ...pictures,
]
