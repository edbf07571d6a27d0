import type { Phrases } from '@lockstep/sim'

const elections: Phrases = [
  ['leader-of-a-far-term', '极远任期的领导者'],
  ['leader-of-another-cluster', '另一个集群的领导者'],
  ['candidate-of-another-cluster', '另一个集群的候选者'],
  ['{node} lost its connection to the leader {leader}', '{node} 与领导者 {leader} 的连接断开了'],
  [
    '{node} asks the others whether they would vote for it in term {#term}',
    '{node} 询问其他节点在任期 {term} 是否会投票给它',
  ],
  [
    '{node} stays in term {#term}, because no majority would vote for it',
    '{node} 留在任期 {term}，因为没有多数节点会投票给它',
  ],
  [
    '{node} ignored the candidate {peer}, because it hears its leader',
    '{node} 没有理会候选者 {peer}，因为它能收到领导者的消息',
  ],
  [
    '{node} refused to vote for {peer}, because its own name comes first',
    '{node} 拒绝投票给 {peer}，因为它自己的名字排在前面',
  ],
  ['{node} starts an election in term {#term}', '{node} 在任期 {term} 发起选举'],
  [
    '{node} became leader of term {#term} (votes {votes})',
    '{node} 成为任期 {term} 的领导者（投票：{votes|、}）',
  ],
  [
    '{node} stepped down as leader and follows in term {#term}',
    '{node} 不再是领导者，在任期 {term} 成为跟随者',
  ],
  [
    '{node} heard no majority for an election timeout',
    '{node} 在一个选举超时内没有收到多数节点的消息',
  ],
  ['{node} lost the election of term {#term}', '{node} 在任期 {term} 的选举中落选'],
  [
    '{node} needs the votes of all, because some voters have no log; it waits for {missing}',
    '{node} 需要所有投票者的票，因为有的投票者没有日志；它在等 {missing}',
  ],
  [
    '{node} cannot lead, because the disks of a majority are blank; bring their disks back',
    '{node} 无法成为领导者，因为多数节点的磁盘是空的；请恢复这些磁盘',
  ],
  ['{node} got no majority in term {#term} in time', '{node} 在任期 {term} 没有及时得到多数票'],
  [
    '{node} refused to vote for {peer}, whose log is older than its own',
    '{node} 拒绝投票给 {peer}，因为它的日志比自己的旧',
  ],
  [
    '{node} refused to vote for {peer}: it has voted already in term {#term}',
    '{node} 拒绝投票给 {peer}：它在任期 {term} 已经投过票',
  ],
]

const leadership: Phrases = [
  [
    '{node} found that its disk stalled; entries that wait for the disk: {#n}',
    '{node} 发现自己的磁盘停住了，等待落盘的条目有 {n} 个',
  ],
  [
    '{node} transfers leadership to {peer} and takes no proposals',
    '{node} 把领导权转交给 {peer}，不再接受新请求',
  ],
  [
    '{node} still leads, and gave up the transfer to {peer}',
    '{node} 仍是领导者，放弃了向 {peer} 的转交',
  ],
  [
    '{node} steps down, because its disk still writes nothing; entries that wait for the disk: {#n}',
    '{node} 不再领导，因为磁盘仍然无法写入，等待落盘的条目有 {n} 个',
  ],
  [
    '{node} has no vote any more, so it steps down and tells another voter to start an election',
    '{node} 已经没有投票权，所以不再领导，并让另一个节点发起选举',
  ],
  ['{node} gave up {#n} request without an answer', '{node} 放弃了 {n} 个请求，没有回答'],
  ['{node} gave up {#n} requests without an answer', '{node} 放弃了 {n} 个请求，没有回答'],
]

const members: Phrases = [
  [
    '{node} enters a joint configuration, in which two majorities must agree: {members}',
    '{node} 进入联合配置，两个多数必须一致：{members}',
  ],
  [
    '{node} leaves the joint configuration; the members are {members}',
    '{node} 离开联合配置，成员是 {members}',
  ],
  [
    '{node} does not start, because its disk belongs to {owner}; bring back its own disk, or an empty one',
    '{node} 没有启动，因为它的磁盘属于 {owner}；请换回它自己的磁盘，或换上空磁盘',
  ],
  [
    '{node} found that {follower} lost entries that it had on disk, and counts it no more until it learns them again',
    '{node} 发现 {follower} 丢失了磁盘上原有的条目，在它重新学到这些条目之前不再把它计算在内',
  ],
  [
    '{node} sends {follower} the log again; its vote counts fully once it has entry {#until}',
    '{node} 把日志重新发给 {follower}；等它有了条目 {until}，它的票才完全算数',
  ],
  [
    '{node} writes the limits of its own settings into the log',
    '{node} 把自己配置中的限额写入日志',
  ],
  [
    '{node} waits for {peer}, which is down or runs an older version; upgrade it, or remove it',
    '{node} 在等待 {peer}：它已宕机或仍在运行旧版本；请升级或移除它',
  ],
  [
    '{node} refuses {peer}, which runs an older version; upgrade it',
    '{node} 拒绝 {peer}，因为它运行的是旧版本；请升级它',
  ],
  ['{peer} asks {node} for its version', '{peer} 询问 {node} 的版本'],
  ['{peer} tells {node} its version', '{peer} 把自己的版本告诉 {node}'],
  [
    '{node} refuses {peer}, which belongs to another cluster or was told other founders; empty the disk that is wrong, or correct the list of nodes',
    '{node} 拒绝 {peer}，因为它属于另一个集群，或者它的创建者名单不同；请清空放错的磁盘，或改正节点名单',
  ],
  ['{node} has new members: {members}', '{node} 的成员名单变为 {members}'],
  ['{voters}; before {before}', '{voters|、}（之前是 {before|、}）'],
  ['{voters}; learners {learners}', '{voters|、}（学习者 {learners|、}）'],
  [
    '{voters}; before {before}; learners {learners}',
    '{voters|、}（之前是 {before|、}；学习者 {learners|、}）',
  ],
  [
    '{node} returns to the members of entry {#index}, because entry {#from} was cut',
    '{node} 恢复条目 {index} 的成员名单，因为条目 {from} 被删除了',
  ],
  [
    '{node} gives a vote to {learners}, which has nearly the whole log',
    '{node} 给 {learners|、} 投票权，因为日志几乎已经完整',
  ],
  ['{node} refused a change of the members: {why}', '{node} 拒绝了成员变更：{why}'],
]

const logs: Phrases = [
  [
    '{node} refused entries of {peer}, because its own log differs at entry {#index}',
    '{node} 拒绝了 {peer} 的条目，因为自己的日志在条目 {index} 处不同',
  ],
  ['{node} cut entry {#index} from its log', '{node} 从日志中删除了条目 {index}'],
  ['{node} cut entries {#from} to {#to} from its log', '{node} 从日志中删除了条目 {from} 到 {to}'],
  [
    '{node} committed entries of earlier terms with one of its own term',
    '{node} 用自己任期的一个条目，连同提交了以前任期的条目',
  ],
  ['{node} sent an append again', '{node} 重新发送了条目'],
  [
    '{node} took a snapshot up to entry {#index}, and keeps the log after entry {#base}',
    '{node} 生成了到条目 {index} 为止的快照，保留条目 {base} 之后的日志',
  ],
  [
    '{node} sends {peer} a snapshot up to entry {#index}, because its log has lost the entries before',
    '{node} 向 {peer} 发送到条目 {index} 为止的快照，因为日志中已经没有更早的条目',
  ],
  [
    '{node} continues to send the snapshot to {peer}, from item {#offset}',
    '{node} 从第 {offset} 项起继续向 {peer} 发送快照',
  ],
  [
    '{node} installed a snapshot up to entry {#index}, which {peer} sent',
    '{node} 安装了 {peer} 发来的快照，到条目 {index} 为止',
  ],
]

const clients: Phrases = [
  [
    '{node} lets a read wait, because no entry of term {#term} is committed yet',
    '{node} 让一次读取等待，因为任期 {term} 还没有已提交的条目',
  ],
  [
    '{node} lets a read wait until it has applied entry {#index}',
    '{node} 让一次读取等待，直到应用了条目 {index}',
  ],
  ['{node} answered reads together', '{node} 一起回答了几次读取'],
  ['{node} answered a read under its lease', '{node} 凭租约回答了一次读取'],
  ['{node} answered forwarded reads', '{node} 回答了转来的读取'],
  ['{node} answered a retry from the session', '{node} 根据会话记录回答了一次重试'],
  ['{node} refused an expired session', '{node} 拒绝了已过期的会话'],
  [
    '{node} wrote the current time into the log, because a lease or a session ends',
    '{node} 把当前时间写进日志，因为有租约或会话到期',
  ],
  ['{node} refused a large entry', '{node} 拒绝了过大的条目'],
  ['{node} refused an overload', '{node} 因请求过多而拒绝'],
  ['{node} answered a watch in parts', '{node} 分几次回答监听'],
  ['{node} cancelled a watch of a compacted revision', '{node} 取消了监听，因为那个版本号已被压缩'],
  ['{node} refused a message: {reason}', '{node} 拒绝了一条消息：{reason}'],
  ['malformed', '格式错误'],
  ['not a member', '发送者不是成员'],
  ['of another cluster', '发送者属于另一个集群'],
  ['of an older version', '发送者的版本过旧'],
  ['a leap in terms', '任期跳得太远'],
  ['a second leader of the term', '同一任期出现了第二个领导者'],
  ['answers a message that was never sent', '它回答的消息从未发出'],
  ['contradicts a committed entry', '与已提交的条目矛盾'],
  ['a damaged snapshot', '快照已损坏'],
]

/** The sentences of the event list. */
export const events: Phrases = [...elections, ...leadership, ...members, ...logs, ...clients]
