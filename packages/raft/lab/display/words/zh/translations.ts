import type { Sentences } from '@lockstep/sim'
import type { ChangeRefusalCode } from '#library/core/configuration'
import type { RefusalCode } from '#library/store/operation'
import { form } from './form.ts'
import { marks } from './marks.ts'

/** Few runs reach a refusal, so the type demands a sentence for each code. */
const failures: Sentences & Record<`failed.${RefusalCode | ChangeRefusalCode}`, string> = {
  'failed.watch': '监听被拒绝，节点可能已属于另一个集群：请重新读取这些键，再从那里继续监听',
  'answer.not leader': '没有找到 Leader',
  'answer.not leader with leader': '没有联系上 Leader',
  'answer.overloaded': 'Leader 过载',
  'answer.dropped': '命令被丢弃',
  'answer.dropped with leader': 'Leader 正在转交领导权',
  'answer.no space': '存储已满',
  'failed.overloaded': 'Leader 有太多未完成的请求：请稍后再试，或减少同时进行的命令',
  'failed.too-large-command':
    '命令有 {bytes} 字节，日志最多接受 {max} 字节：请拆分命令，或在所有节点和客户端上调大 entryBytesMax',
  'failed.malformed': '请求无效：请改正，或确认客户端和节点是同一个版本',
  'failed.textbook': '这个 Raft 只支持 get 和 put',
  'failed.dropped': '客户端已经有这条命令的响应：请作为新命令再次请求',
  'failed.dropped-with-leader': 'Leader 正在把领导权转交给 {leader}：请再试一次',
  'failed.timeout': '没有及时得到响应：请确认多数节点正在运行并且可以连接，然后再试',
  'failed.not-leader':
    '没有及时找到 Leader：请确认多数节点正在运行并且可以连接，然后再试，或多给一些时间',
  'failed.not-leader-with-leader':
    '没有 Leader 及时响应，最后询问的节点说是 {leader}：请确认多数节点正在运行并且可以连接，然后再试',
  'failed.compacted': '这个版本号已被压缩，可以读取版本号 {from} 到 {to}',
  'failed.future-revision': '这个版本号还不存在，可以读取版本号 {from} 到 {to}',
  'failed.empty-key': '需要一个键',
  'failed.key-not-found': 'ignoreValue 和 ignoreLease 需要已存在的键',
  'failed.value-provided': '不能同时给出值和 ignoreValue',
  'failed.lease-provided': '不能同时给出租约和 ignoreLease',
  'failed.duplicate-key': '事务的一个分支把同一个键写了两次，或既写入又删除',
  'failed.too-many-operations': '事务太大：每个列表最多 128 项，总共最多 1024 步',
  'failed.not-a-counter': '计数器的值必须是 -2^52 到 2^52 之间的十进制整数',
  'failed.no-space': '存储已满：请压缩历史或删除一些键，然后解除告警',
  'failed.lease-not-found': '没有这个租约，它可能已经过期',
  'failed.lease-exists': '这个编号的租约已经存在，请换一个编号，或使用 0',
  'failed.ttl-too-large': '租约最长为九十亿秒',
  'failed.too-many-keys': '事务要查看的键太多：请使用更小的范围，最多为 {max}',
  'failed.too-many-removals': '一次删除的键太多：请按更小的范围删除，最多为 {max}',
  'failed.lease-full': '这个租约的键太多：请分散到几个租约，最多为 {max}',
  'failed.too-large': '响应太大：请一次少读一些，最多为 {max} 字节',
  'failed.change-under-way': '另一次变更尚未完成，请稍后再试',
  'failed.own-term-not-committed': '新的 Leader 还没有提交任何条目，请稍后再试',
  'failed.no-steps': '变更没有内容，请至少给出一步',
  'failed.named-twice': '同一个节点出现在两步中，一步就够了',
  'failed.already-a-member': '这个节点已经是投票节点或 Learner',
  'failed.unknown-node': '这个节点不是成员，请先加入它，或列出成员',
  'failed.no-voters': '将没有节点能投票，请保留或加入一个',
  'failed.several-voters': '简单变更只能涉及一个投票节点，请使用联合配置，或逐个变更',
  'failed.unreachable-quorum':
    '能联系到的投票节点太少：请启动它们，先把新节点作为 Learner 加入，或强制执行',
  'failed.not-caught-up': '这个节点还没有追上日志，或还没有确认最新的配置：请等待它，或强制执行',
}

/** The Chinese of the lab's title, legend, names, flaws and library errors. */
export const translations: Sentences = {
  ...marks,
  'lab.raft': 'etcd 与 Raft：多副本键值存储',
  ...form,
  'epoch.term': '任期',
  'shape.circle': 'Follower',
  'shape.dotted': 'Candidate，每个圆点是它需要的一票',
  'shape.double-ring': 'Leader',
  'shape.small-circle': 'Learner、正在追赶日志的节点，或不是成员的节点',
  'glyph.triangle': 'RequestVote 或投票',
  'glyph.square': 'AppendEntries 或它的应答',
  'glyph.dot': '心跳，或确认 Leader 是否仍在领导',
  'glyph.diamond': 'InstallSnapshot 或它的应答',
  'glyph.chevron': '客户端的请求或响应',
  'legend.around':
    'Follower 周围的圆弧是选举计时，Leader 周围的圆弧是到下一次心跳的时间。节点下方的条形是它的日志：末尾、已落盘、已提交、已应用。',

  'role.leader': 'Leader',
  'role.follower': 'Follower',
  'role.candidate': 'Candidate',
  'role.pre-candidate': 'PreCandidate',
  'role.learner': 'Learner',
  'role.outsider': '非成员',
  'role.catching up': '追赶中',
  'timer.election': '选举',
  'timer.early election': '提前选举',
  'timer.heartbeat': '心跳',
  'timer.watch': '监听',
  'timer.commit': '提交通知',
  'timer.confirm': '确认 Leader',
  'timer.read index': '读取索引',
  'timer.transfer': '领导权转交',
  'timer.deadline': '到期时间',
  'timer.linger': '合并写入',
  'timer.linger for reads': '合并读取',
  'checker.watches': '监听',
  'checker.election safety': '选举安全性',
  'checker.leader append-only': 'Leader 只追加',
  'checker.log matching': '日志匹配',
  'checker.leader completeness': 'Leader 完整性',
  'checker.state-machine safety': '状态机安全性',
  'checker.equal states': '状态相同',
  'checker.cut at a conflict': '只在冲突处删除',
  'checker.a term never goes back': '任期不会倒退',
  'checker.a commit index never goes back': '提交位置不会倒退',
  'checker.terms never go back on disk': '磁盘上的任期不会倒退',

  'flaw.vote-twice': '节点投票给每个来请求的 Candidate，而不是每个任期只投一个（§5.2）。',
  'flaw.count-lost-disks':
    'Candidate 把丢失了磁盘的节点的票也照常计算（§5.2，论文假设磁盘不会丢失）。',
  'flaw.blank-vote-after-adding':
    '两个投票成员之一靠空磁盘的票当选，尽管它可能不知道第三个投票成员已经加入（§5.2，博士论文 §4.1）。',
  'flaw.blank-vote-after-removing':
    '两个投票成员之一靠空磁盘的票当选，尽管移除第三个投票成员的变更可能没有提交（§5.2，博士论文 §4.1）。',
  'flaw.blank-vote-in-joint':
    '在联合配置中，只要全票通过，空磁盘的票就算数，尽管它们可能是其中一组的多数（§6）。',
  'flaw.forget-admission':
    '节点安装快照时，快照还没落盘就先记下“已追上日志”。崩溃重启后，它带着半份日志参与投票并成为 Leader（§7，图 13）。',
  'flaw.forget-lost-disk':
    'Leader 把日志发给丢失了磁盘的节点，好像它只是一直落后（§5.4.1，论文假设磁盘不会丢失）。',
  'flaw.teach-before-commit':
    'Leader 不先确认自己仍是 Leader，就把日志发给丢失磁盘的节点（§5.2 假设投票不会被遗忘）。',
  'flaw.admit-without-commit':
    'Leader 根据尚未提交的配置，认定每个多数派都少不了自己，于是立即接纳空磁盘（博士论文 §4.1）。',
  'flaw.heal-as-follower':
    '只有两个投票成员时，Follower 去修复丢失磁盘的 Leader，尽管自己可能已被对方移除（博士论文 §4.1）。',
  'flaw.admit-any-disk':
    '空磁盘沿用 Leader 发给本节点上一块磁盘的接纳许可（§5.2 假设投票不会被遗忘）。',
  'flaw.confirm-without-log':
    '丢失磁盘的节点仍然确认 Leader，尽管它可能已经投票给更新的 Leader（博士论文 §6.4）。',
  'flaw.bootstrap-again': '初始成员丢失磁盘后立即重新引导，建立了第二个集群（博士论文 §4.4）。',
  'flaw.vote-after-restart':
    'Follower 重启后立即投票，尽管它在重启前刚确认过租约（博士论文 §6.4.1）。',
  'flaw.trust-any-cluster': '节点会跟随并选举磁盘来自另一个集群的节点（§5.3 假设只存在一个集群）。',
  'flaw.believe-any-term':
    '节点相信消息中的任何任期，哪怕是能够存在的最后一个（§5.1，论文假设没有人说谎）。',
  'flaw.vote-for-stale-log': '节点投票时不看 Candidate 的日志（§5.4.1）。',
  'flaw.vote-without-sync': '节点在任期和投票写入磁盘之前就发出投票（图 2，持久状态）。',
  'flaw.ack-before-sync': 'Follower 在条目写入磁盘之前就确认（图 2，持久状态）。',
  'flaw.count-own-before-sync':
    '条目还没有写入 Leader 自己的磁盘，Leader 就把自己算作一份副本（博士论文 §10.2.1）。',
  'flaw.no-log-match': 'Follower 不检查前一个条目的任期就接受新条目（§5.3，日志匹配）。',
  'flaw.truncate-always': 'Follower 每次追加后都删除后面的日志，即使没有冲突（§5.3）。',
  'flaw.commit-older-term': 'Leader 通过统计副本数来提交旧任期的条目（§5.4.2，图 8）。',
  'flaw.apply-twice': '会话中已有响应，节点仍再次执行重复的操作（博士论文 §6.3）。',
  'flaw.stale-read': '自认为是 Leader 的节点直接用自己的状态响应读请求（§8）。',
  'flaw.stale-read-index':
    'Leader 按自己的提交位置响应读请求，不向多数节点确认自己仍是 Leader（博士论文 §6.4）。',
  'flaw.confirm-by-any-follower':
    'Leader 把某个 Follower 查询提交位置的请求当作对自己的确认，尽管两者不构成多数派（博士论文 §6.4）。',
  'flaw.read-before-own-commit':
    '新的 Leader 还不知道以前任期提交了哪些条目，就响应读请求（博士论文 §6.4）。',
  'flaw.lease-with-drift': 'Leader 把时钟漂移算反了方向，相信租约的时间过长（博士论文 §6.4.1）。',
  'flaw.forget-under-lease':
    'Follower 已向 Leader 承诺租约，却在连接一断开时就投票给别的节点（博士论文 §6.4.1）。',
  'flaw.forwarded-read-before-applied':
    'Follower 还没有应用 Leader 为这次读取指明的条目，就响应读请求（博士论文 §6.4）。',
  'flaw.change-before-settled':
    '前一次成员变更还没有提交，Leader 就开始新的变更（博士论文 §4.1）。',
  'flaw.change-before-own-commit':
    '新的 Leader 还没有提交自己任期的条目，就开始成员变更（Ongaro 2015 年对博士论文 §4.1 的更正）。',
  'flaw.one-majority-of-two': '在联合配置中，只由新的多数选举和提交（§6）。',
  'flaw.snapshot-without-configuration':
    '快照保存的是节点启动时的成员，而不是最后一个条目处的成员（§7）。',
  'flaw.install-older-snapshot': 'Follower 安装每个快照，即使它比自己的提交位置更旧（§7，图 13）。',
  'flaw.install-beside-log': '快照还没有写入磁盘，Follower 就确认快照和其后的条目（§7，图 13）。',
  'flaw.forget-vote': '节点从磁盘删除旧条目时，把任期和投票也删除了（图 2，持久状态）。',
  'flaw.expire-by-own-clock':
    '节点用自己的时钟结束空闲会话，因此拒绝其他节点会执行的操作（博士论文 §6.3）。',
  'flaw.lease-expires-by-local-clock':
    '节点用自己的时钟结束租约，因此删除其他节点仍保留的键（etcd 租约 API；博士论文 §6.3）。',
  'flaw.snapshot-without-leases':
    '快照保存了键却没有保存租约，因此从快照启动的节点永远不会结束租约（§7）。',
  'flaw.lease-never-ends': '没有节点会结束租约，因此带租约的键永远存在（etcd，租约 API）。',
  'flaw.watch-never-ends':
    '只要没有事件，节点就不响应监听者，因此监听者无法知道监听是否还有效（etcd，监听 API：进度）。',
  'flaw.watch-skips-a-revision':
    '监听者分几次收到变化时，被告知从最新的版本号之后继续（etcd 监听 API：不允许遗漏）。',
  'flaw.txn-not-atomic':
    'Leader 在收到事务时比较，在事务提交时写入，因此其他写入可能插在中间（etcd 事务；§8）。',
  'flaw.snapshot-without-sessions':
    '快照保存了键却没有保存会话，因此从快照启动的节点会拒绝其他节点会执行的操作（博士论文 §6.3）。',
  'flaw.drop-byte-order-mark':
    '节点重启时把日志当作文本解码，值开头的字节顺序标记（BOM）因此丢失，各副本不再一致（图 2，持久化状态）。',
  'flaw.limits-from-settings':
    '节点应用条目时使用自己配置中的限额，而不是日志中的限额，因此修改配置后重启会改写历史（§2：状态机必须是确定性的）。',

  'reason.notLive': '教科书版本的 Raft 只能在模拟器中运行。',
  'members.add': '{node} 正在运行，已赶上进度，并有投票权。',
  'members.add-again': '{node} 已有投票权。',
  'members.remove': '{node} 已不是成员，并已结束。它的磁盘保留不变。',
  'members.refused': '{why}。{state}',
  'members.unknown': '没有响应说明成员是否已经变更或仍会变更，再次请求之前请先查询成员。',
  'unknown.timeout':
    '没有及时得到响应，命令可能已经执行，也可能还会执行：再次请求之前请先读取，或多等一会儿',
  'unknown.session-expired': '会话已过期，命令的较早副本可能已经执行：再次请求之前请先读取',
  ...failures,
}
