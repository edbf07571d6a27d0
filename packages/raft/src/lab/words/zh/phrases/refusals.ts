import type { Phrases } from '@lockstep/sim'

const members: Phrases = [
  ['this Raft knows only get and put', '这个 Raft 只支持 get 和 put'],
  ['another change is not done yet; ask again once it is', '另一次变更尚未完成，请稍后再试'],
  [
    'another change came while this one waited for its voters to catch up; ask again once that is done',
    '这次变更还在等投票成员追上日志，另一次变更就来了；请等它完成后再试',
  ],
  [
    '{node} is not a member, and will no longer become one',
    '{node} 不是成员，等待中的加入也已取消',
  ],
  ['a change of the members needs preVote and checkQuorum', '成员变更需要开启预投票和多数派检查'],
  [
    'the leader is new and has committed nothing yet; ask again soon',
    '新的 Leader 还没有提交任何条目，请稍后再试',
  ],
  ['the change has no steps; name at least one', '变更没有内容，请至少给出一步'],
  ['{node} stands in two steps; one is enough', '{node} 出现在两步中，一步就够了'],
  ['nobody would be left to vote; keep or add a voter', '将没有节点能投票，请保留或加入一个'],
  [
    'a simple change takes one voter; make the change joint, or one after another',
    '简单变更只能涉及一个投票节点，请使用联合配置，或逐个变更',
  ],
  ['{node} votes already', '{node} 已有投票权'],
  ['{node} learns already', '{node} 已是学习者'],
  [
    '{node} learns already; promote it if it is to vote',
    '{node} 已是学习者，如果要让它投票，请提升它',
  ],
  [
    '{node} is not a member; add it, or list the members',
    '{node} 不是成员，请先加入它，或列出成员',
  ],
  [
    'too few of the voters would be heard: not {nodes}; start them, add new ones as learners first, or force it',
    '能联系到的投票节点太少，缺 {nodes|、}。请启动它们，先把新节点作为学习者加入，或强制执行',
  ],
  [
    '{node} lacks {#n} entries, more than {#most}; wait for it, or force it',
    '{node} 还缺 {n} 个条目，超过 {most} 个，请等待它，或强制执行',
  ],
  [
    '{node} has not confirmed the newest configuration; wait for it, or force it',
    '{node} 还没有确认最新的配置，请等待它，或强制执行',
  ],
  [
    'no answer says whether the members changed, or may still: ask who they are before it is asked again',
    '没有回答说明成员是否已经变更或仍会变更，再次请求之前请先查询成员',
  ],
]

const requests: Phrases = [
  ['nothing was done: {why}', '什么都没有执行：{why}'],
  ['no answer', '没有回答'],
  [
    'the session expired, and an earlier copy of the command may have been applied: read the state before you ask again',
    '会话已过期，命令的较早副本可能已经执行：再次请求之前请先读取',
  ],
  [
    'no answer came in time, and the command may have been applied, or may still be: read the state before you ask again, or give it more time',
    '没有及时得到回答，命令可能已经执行，也可能还会执行：再次请求之前请先读取，或多等一会儿',
  ],
  [
    'the leader has too many open requests: retry later, or keep fewer commands in flight',
    'Leader 有太多未完成的请求：请稍后再试，或减少同时进行的命令',
  ],
  [
    'the command has {#n} bytes and the log takes at most {#most}: split it, or raise entryBytesMax on all nodes and clients',
    '命令有 {n} 字节，日志最多接受 {most} 字节：请拆分命令，或在所有节点和客户端上调大 entryBytesMax',
  ],
  [
    '{why}: correct it, or see that client and nodes are of one version',
    '{why}：请改正，或确认客户端和节点是同一个版本',
  ],
  [
    'the leader was transferring leadership to {node}: ask again',
    'Leader 正在把领导权转交给 {node}：请再试一次',
  ],
  [
    'the client has the answer to this command already: ask again as a new command',
    '客户端已经有这条命令的回答：请作为新命令再次请求',
  ],
  [
    'no answer came in time: see that a majority of the nodes is up and reachable, and ask again',
    '没有及时得到回答：请确认多数节点正在运行并且可以连接，然后再试',
  ],
  ['there was no time to ask a node: give it more time', '来不及询问任何节点：请多给一些时间'],
  [
    'no leader answered in time, and the last node that was asked knew no leader: see that a majority of the nodes is up and reachable, and ask again',
    '没有 Leader 及时回答，最后询问的节点也不知道 Leader：请确认多数节点正在运行并且可以连接，然后再试',
  ],
  [
    'no leader answered in time, and the last node that was asked knew {node}: see that a majority of the nodes is up and reachable, and ask again',
    '没有 Leader 及时回答，最后询问的节点说是 {node}：请确认多数节点正在运行并且可以连接，然后再试',
  ],
]

const store: Phrases = [
  ['{why}; revisions {#from} to {#to} can be read', '{why}，可以读取版本号 {from} 到 {to}'],
  ['the revision was compacted', '这个版本号已被压缩'],
  ['the revision does not exist yet', '这个版本号还不存在'],
  ['a key is needed', '需要一个键'],
  ['there is no such lease; it may have expired', '没有这个租约，它可能已经过期'],
  [
    'there is a lease with this id already; ask for another id, or for 0',
    '这个编号的租约已经存在，请换一个编号，或使用 0',
  ],
  ['a lease lives nine billion seconds at most', '租约最长为九十亿秒'],
  [
    'ignoreValue and ignoreLease need a key that exists',
    'ignoreValue 和 ignoreLease 需要已存在的键',
  ],
  ['a value was given together with ignoreValue', '不能同时给出值和 ignoreValue'],
  ['a lease was given together with ignoreLease', '不能同时给出租约和 ignoreLease'],
  [
    'one branch of the transaction writes a key twice, or writes and removes it',
    '事务的一个分支把同一个键写了两次，或既写入又删除',
  ],
  [
    'the transaction is too large: a list has at most 128 elements, and all steps are at most 1024',
    '事务太大：每个列表最多 128 项，总共最多 1024 步',
  ],
  ['{why}; the most is {#most}', '{why}，最多为 {most}'],
  ['{why}; the most is {#most} bytes', '{why}，最多为 {most} 字节'],
  [
    'the transaction looks at too many keys: give it smaller ranges',
    '事务要查看的键太多：请使用更小的范围',
  ],
  [
    'too many keys would be removed at once: remove them in smaller ranges',
    '一次删除的键太多：请按更小的范围删除',
  ],
  [
    'the lease has too many keys: spread them over several leases',
    '这个租约的键太多：请分散到几个租约',
  ],
  ['the answer would be too large: ask for less at once', '回答太大：请一次少读一些'],
  [
    'the nodes belong to another cluster now: read the keys again, and watch from there',
    '这些节点现在属于另一个集群：请重新读取这些键，再从那里继续监视',
  ],
]

/** Lines of the console that cannot be read. What a person must type stays as it is. */
const lines: Phrases = [
  ["there is no '{verb}'; try one of: {examples}", '没有“{verb}”，可以试试：{examples}'],
  ['expected: {usage}', '正确的写法：{usage}'],
  [
    'cas KEY FROM TO, where - as FROM means a missing key',
    'cas KEY FROM TO，其中 FROM 为 - 表示键不存在',
  ],
  [
    'range KEY END, for the keys from KEY up to, but not including, END',
    'range KEY END，表示从 KEY 到 END（不含）的键',
  ],
  [
    'grant LEASE MS, where LEASE is a number from 1 on',
    'grant LEASE MS，其中 LEASE 是从 1 开始的数字',
  ],
]

/** Why something was not done, and how to mend it. */
export const refusals: Phrases = [...members, ...requests, ...store, ...lines]
