import type { Phrases } from '@lockstep/sim'

/** The rules that can be broken, each with its place in the paper. */
export const rules: Phrases = [
  [
    'A node votes for every candidate that asks, instead of for one in each term (§5.2).',
    '节点投票给每个来请求的候选者，而不是每个任期只投一个（§5.2）。',
  ],
  [
    'A candidate counts the votes of nodes that lost their disks, like all others (§5.2, which assumes that no disk is lost).',
    '候选者把丢失了磁盘的节点的票也照常计算（§5.2，论文假设磁盘不会丢失）。',
  ],
  [
    'A leader sends the log to a node that lost its disk as if that node had always been behind (§5.4.1, which assumes that no disk is lost).',
    'Leader 把日志发给丢失了磁盘的节点，好像它只是一直落后（§5.4.1，论文假设磁盘不会丢失）。',
  ],
  [
    'A node follows and elects nodes whose disks come from another cluster (§5.3, which assumes that only one cluster exists).',
    '节点会跟随并选举磁盘来自另一个集群的节点（§5.3 假设只存在一个集群）。',
  ],
  [
    'A leader sends the log to a node that lost its disk, and does not first check that it still leads (§5.2, which assumes that no vote is forgotten).',
    'Leader 不先确认自己仍是 Leader，就把日志发给丢失磁盘的节点（§5.2 假设投票不会被遗忘）。',
  ],
  [
    'A node that lost its disk confirms a leader, although it may have voted for a later one (thesis §6.4).',
    '丢失磁盘的节点仍然确认 Leader，尽管它可能已经投票给更新的 Leader（博士论文 §6.4）。',
  ],
  [
    'One of two voters leads with the vote of a blank disk, although it may have missed that a third voter was added (§5.2, thesis §4.1).',
    '两个投票成员之一靠空磁盘的票当选，尽管它可能不知道第三个投票成员已经加入（§5.2，博士论文 §4.1）。',
  ],
  [
    'One of two voters leads with the vote of a blank disk, although the removal of the third voter may not be committed (§5.2, thesis §4.1).',
    '两个投票成员之一靠空磁盘的票当选，尽管移除第三个投票成员的变更可能没有提交（§5.2，博士论文 §4.1）。',
  ],
  [
    'In a joint configuration blank disks count if all voters agree, although they may be the majority of one group (§6).',
    '在联合配置中，只要全票通过，空磁盘的票就算数，尽管它们可能是其中一组的多数（§6）。',
  ],
  [
    'A leader admits a blank disk at once if every quorum needs the leader, and judges that by a configuration that is not committed (thesis §4.1).',
    'Leader 根据尚未提交的配置，认定每个多数派都少不了自己，于是立即接纳空磁盘（博士论文 §4.1）。',
  ],
  [
    'A follower heals the other one of two voters, although that leader may have removed it (thesis §4.1).',
    '只有两个投票成员时，Follower 去修复丢失磁盘的 Leader，尽管自己可能已被对方移除（博士论文 §4.1）。',
  ],
  [
    'A blank disk takes the admission that a leader gave to an earlier disk of the node (§5.2, which assumes that no vote is forgotten).',
    '空磁盘沿用 Leader 发给本节点上一块磁盘的接纳许可（§5.2 假设投票不会被遗忘）。',
  ],
  [
    'A founder that lost its disk bootstraps at once, and creates a second cluster (thesis §4.4).',
    '初始成员丢失磁盘后立即重新引导，建立了第二个集群（博士论文 §4.4）。',
  ],
  [
    'A follower votes right after a restart, although it confirmed a lease just before it (thesis §6.4.1).',
    'Follower 重启后立即投票，尽管它在重启前刚确认过租约（博士论文 §6.4.1）。',
  ],
  [
    'A node believes every term that a message names, also the last one that exists (§5.1, where nobody lies).',
    '节点相信消息中的任何任期，哪怕是能够存在的最后一个（§5.1，论文假设没有人说谎）。',
  ],
  [
    'A node votes without a look at the candidate’s log (§5.4.1).',
    '节点投票时不看候选者的日志（§5.4.1）。',
  ],
  [
    'A node sends its vote before the term and the vote are on disk (figure 2, persistent state).',
    '节点在任期和投票写入磁盘之前就发出投票（图 2，持久状态）。',
  ],
  [
    'A follower acknowledges entries before they are on disk (figure 2, persistent state).',
    'Follower 在条目写入磁盘之前就确认（图 2，持久状态）。',
  ],
  [
    'A leader counts itself for entries that are not on its own disk yet (thesis §10.2.1).',
    '条目还没有写入 Leader 自己的磁盘，Leader 就把自己算作一份副本（博士论文 §10.2.1）。',
  ],
  [
    'A follower accepts entries after any entry, whatever the term of that entry (§5.3, log matching).',
    'Follower 不检查前一个条目的任期就接受新条目（§5.3，日志匹配）。',
  ],
  [
    'A follower cuts its log after every append, even without a conflict (§5.3).',
    'Follower 每次追加后都删除后面的日志，即使没有冲突（§5.3）。',
  ],
  [
    'A leader commits an entry of an older term by counting its copies (§5.4.2, figure 8).',
    'Leader 通过统计副本数来提交旧任期的条目（§5.4.2，图 8）。',
  ],
  [
    'A node applies a repeated operation again, although the session of the client has its answer (thesis §6.3).',
    '会话中已有回答，节点仍再次执行重复的操作（博士论文 §6.3）。',
  ],
  [
    'A node that believes that it leads answers reads from its own state (§8).',
    '自认为是 Leader 的节点直接用自己的状态回答读取（§8）。',
  ],
  [
    'A leader answers reads by its commit index, and does not ask a majority whether it still leads (thesis §6.4).',
    'Leader 按自己的提交位置回答读取，不向多数节点确认自己仍是 Leader（博士论文 §6.4）。',
  ],
  [
    'A new leader answers reads before it knows which entries earlier terms committed (thesis §6.4).',
    '新的 Leader 还不知道以前任期提交了哪些条目，就回答读取（博士论文 §6.4）。',
  ],
  [
    'A leader corrects for the drift of clocks in the wrong direction, and trusts its lease for too long (thesis §6.4.1).',
    'Leader 把时钟漂移算反了方向，相信租约的时间过长（博士论文 §6.4.1）。',
  ],
  [
    'A follower votes for another leader as soon as the connection to its leader closes, although it promised that leader a lease (thesis §6.4.1).',
    'Follower 已向 Leader 承诺租约，却在连接一断开时就投票给别的节点（博士论文 §6.4.1）。',
  ],
  [
    'A follower answers a read before it has applied the entries that the leader named for this read (thesis §6.4).',
    'Follower 还没有应用 Leader 为这次读取指明的条目，就回答读取（博士论文 §6.4）。',
  ],
  [
    'A leader begins a change of the members before the previous change is committed (thesis §4.1).',
    '前一次成员变更还没有提交，Leader 就开始新的变更（博士论文 §4.1）。',
  ],
  [
    'A new leader begins a change of the members before an entry of its own term is committed (Ongaro’s correction of thesis §4.1, 2015).',
    '新的 Leader 还没有提交自己任期的条目，就开始成员变更（Ongaro 2015 年对博士论文 §4.1 的更正）。',
  ],
  [
    'In a joint configuration the new majority alone elects and commits (§6).',
    '在联合配置中，只由新的多数选举和提交（§6）。',
  ],
  [
    'A snapshot holds the members that the node started with, instead of the members at its last entry (§7).',
    '快照保存的是节点启动时的成员，而不是最后一个条目处的成员（§7）。',
  ],
  [
    'A follower installs every snapshot, even one that is older than its own commit index (§7, figure 13).',
    'Follower 安装每个快照，即使它比自己的提交位置更旧（§7，图 13）。',
  ],
  [
    'A follower acknowledges a snapshot, and the entries after it, before the snapshot is on disk (§7, figure 13).',
    '快照还没有写入磁盘，Follower 就确认快照和其后的条目（§7，图 13）。',
  ],
  [
    'A node that removes old entries from its disk removes its term and its vote too (figure 2, persistent state).',
    '节点从磁盘删除旧条目时，把任期和投票也删除了（图 2，持久状态）。',
  ],
  [
    'A node ends idle sessions by its own clock, so it refuses operations that the others apply (thesis §6.3).',
    '节点用自己的时钟结束空闲会话，因此拒绝其他节点会执行的操作（博士论文 §6.3）。',
  ],
  [
    'A node ends leases by its own clock, so it removes keys that the others still have (etcd, lease API; thesis §6.3).',
    '节点用自己的时钟结束租约，因此删除其他节点仍保留的键（etcd 租约 API；博士论文 §6.3）。',
  ],
  [
    'No node ends a lease, so keys with leases stay for ever (etcd, lease API).',
    '没有节点会结束租约，因此带租约的键永远存在（etcd，租约 API）。',
  ],
  [
    'A node does not answer a watcher as long as there are no events, so the watcher cannot tell whether it still watches (etcd, watch API: progress).',
    '只要没有事件，节点就不回答监听者，因此监听者无法知道监听是否还有效（etcd，监听 API：进度）。',
  ],
  [
    'A snapshot holds the keys but not the leases, so a node that starts from it never ends them (§7).',
    '快照保存了键却没有保存租约，因此从快照启动的节点永远不会结束租约（§7）。',
  ],
  [
    'A watcher that gets its events in parts is told to continue after the newest revision (etcd, watch API: no gap).',
    '监听者分几次收到变化时，被告知从最新的版本号之后继续（etcd 监听 API：不允许遗漏）。',
  ],
  [
    'A leader compares when it receives a transaction and writes when the transaction is committed, so other writes can come between (etcd, transactions; §8).',
    'Leader 在收到事务时比较，在事务提交时写入，因此其他写入可能插在中间（etcd 事务；§8）。',
  ],
  [
    'A snapshot holds the keys but not the sessions, so a node that starts from it refuses operations that the others apply (thesis §6.3).',
    '快照保存了键却没有保存会话，因此从快照启动的节点会拒绝其他节点会执行的操作（博士论文 §6.3）。',
  ],
  [
    'A node applies entries under the limits of its own settings instead of those in the log, so a restart with other settings changes the past (§2: state machines are deterministic).',
    '节点应用条目时使用自己配置中的限额，而不是日志中的限额，因此修改配置后重启会改写历史（§2：状态机必须是确定性的）。',
  ],
]
