import { commonPhrasesZh, type Phrases } from '@lockstep/sim'

/** Why a request was refused, or how it ended. */
const answers: Phrases = [
  ["The textbook's Raft runs only in the simulator.", '教科书版本的 Raft 只能在模拟器中运行。'],
  [
    'A part of this page could not be downloaded. Check your connection and reload the page.',
    '页面的部分内容下载失败，请检查网络后刷新页面。',
  ],
  ['Open an experiment first.', '请先打开一个实验。'],
  ['There is no traced experiment {id}.', '没有名为 {id} 的调用实验。'],
  ['There is no lab {name}.', '没有名为 {name} 的实验室。'],
  [
    "No processes can be started from here. Start 'lockstep play' on your own machine.",
    '这里无法启动进程。请在自己的机器上运行 lockstep play。',
  ],
  [
    'A traced experiment cannot be changed. Open a simulated one first.',
    '调用实验不能修改。请先打开一个模拟实验。',
  ],
  [
    'Nodes join and leave a live cluster only. Go live first, or open the scenario with another number of nodes.',
    '只有真实集群的节点才能加入和离开。请先切换到真实运行，或者用另一个节点数打开场景。',
  ],
  ['There is nothing to {what}.', '没有可以{what}的修改。'],
  ['undo', '撤销'],
  ['redo', '重做'],
  ['A newer request replaced this one.', '这个请求已被更新的请求取代。'],
  ['Row {#row} is from too long ago.', '第 {row} 行已经太旧。'],
  ['The run has no row {#row}.', '这次运行没有第 {row} 行。'],
  ['Row {#row} carries no message.', '第 {row} 行没有消息。'],
  [
    'Row {#row} carries no message, or one from too long ago.',
    '第 {row} 行没有消息，或者消息已经太旧。',
  ],
  ['there is no node {id}; ask one of: {ids}', '没有节点 {id}；可以请求的节点：{ids|、}'],
  ['There is no participant {id}; there are {ids}.', '没有参与者 {id}；现有 {ids|、}。'],
  ["{#n} runs held, although '{rule}' is broken.", '虽然破坏了规则“{rule}”，{n} 次运行仍然成立。'],
  ['The search was stopped.', '搜索已停止。'],
  ['The lab {lab} has no rule called {rule}.', '实验室 {lab} 没有名为 {rule} 的规则。'],
  ['Done; another run has taken its place.', '已完成；另一次运行取代了它。'],
  [
    'The run passed {#n} events and was stopped. Make it shorter: fewer operations or an earlier healMs.',
    '这次运行超过了 {n} 个事件，已被停止。请把它缩短：减少操作，或者把 healMs 提前。',
  ],
  ['A live cluster cannot {what} anything.', '真实集群无法{what}。'],
  ["The nodes of '{lab}' are fixed from its start.", '“{lab}”的节点从启动起就固定了。'],
  ['Nobody is {role} now.', '现在没有{role}。'],
  [
    'The session failed ({why}). The terminal of the server has the details.',
    '会话出错并已终止（{why}）。详细信息见服务器的终端。',
  ],
  ['The cluster is starting. Try again in a moment.', '集群正在启动，请稍后再试。'],
  ['The cluster ends.', '集群正在结束。'],
  ['{#n} nodes are the most here. Remove one first.', '这里最多 {n} 个节点。请先移除一个。'],
  ['Not done: {why}.', '没有执行：{why}。'],
  ['Nobody knows whether it was done: {why}.', '没有人知道它是否已经执行：{why}。'],
  ['{client} is down, restart it first', '{client} 已停机，请先重启它'],
  ['the client ended without an answer', '客户端没有得到回答就结束了'],
]

/** What a fault did to a live cluster, or why the fault was impossible. */
const faults: Phrases = [
  ['Killed {node}.', '已强制结束 {node}。'],
  ['Stopped {node}.', '已停止 {node}。'],
  ['Restarted {node}.', '已重启 {node}。'],
  ['Restarted {node} with an empty disk.', '已清空磁盘并重启 {node}。'],
  ['Killed {node} and took its disk away.', '已强制结束 {node}，并取走它的磁盘。'],
  ['Only a simulated cluster can have this fault.', '只有模拟的集群才能有这种故障。'],
  ['Paused {node}.', '已暂停 {node}。'],
  ['{node} goes on.', '{node} 继续运行。'],
  ['Cut the link between {a} and {b}.', '已断开 {a} 与 {b} 之间的链路。'],
  ['Cut the link from {a} to {b}.', '已断开从 {a} 到 {b} 的链路。'],
  ['Healed the link between {a} and {b}.', '已恢复 {a} 与 {b} 之间的链路。'],
  ['Healed the link from {a} to {b}.', '已恢复从 {a} 到 {b} 的链路。'],
  ['Silenced the connections of {node}.', '已使 {node} 的现有连接静默失效。'],
  ['Cut {node} from all others.', '已断开 {node} 与其他所有节点的链路。'],
  ['Cut between {a} and {b}.', '已断开 {a|、} 与 {b|、} 之间的网络。'],
  ['What {a} sends to {b} takes {#ms} ms longer.', '{a} 发给 {b} 的消息延迟增加 {ms} 毫秒。'],
  ['Of what {a} sends to {b}, {#share} % is lost.', '{a} 发给 {b} 的消息有 {share}% 会丢失。'],
  ["A sync of {node}'s disk takes {#ms} ms longer.", '{node} 的磁盘每次落盘多用 {ms} 毫秒。'],
  ['Changed the clock of {node}.', '已改变 {node} 的时钟。'],
  ['Healed.', '已恢复所有故障。'],
  ['There is a node {id} already.', '已经有节点 {id}。'],
  ['There is no node {id}; there are {ids}.', '没有节点 {id}；现有 {ids|、}。'],
  [
    "A node cannot be called '{id}': take a letter, then letters, digits or hyphens, 32 at most.",
    '节点不能叫“{id}”：请以字母开头，后接字母、数字或连字符，最多 32 个字符。',
  ],
  ['{node} starts just now.', '{node} 正在启动。'],
  ['{node} is down already.', '{node} 已经停机。'],
  ['{node} does not run now.', '{node} 现在没有运行。'],
  [
    'Windows cannot pause a process. Pause a node in a simulation.',
    'Windows 无法暂停进程。请在模拟中暂停节点。',
  ],
  ['{node} is not paused.', '{node} 没有暂停。'],
  ['{node} runs. Kill it first, and then restart it.', '{node} 正在运行。请先强制结束它，再重启。'],
  ['{client} runs. Crash it first.', '{client} 正在运行。请先让它崩溃。'],
  ['{client} is down. Restart it first.', '{client} 已停机。请先重启它。'],
  [
    'Nothing like that can be done to the client {client} now.',
    '现在不能对客户端 {client} 这样做。',
  ],
]

/** The verdict on a traced experiment. */
const traces: Phrases = [
  ['expected calls', '预期的调用'],
  ['The run did what the story says.', '运行过程与讲述的一致。'],
  [
    'The run did not do what the story says. Step {#n} should be {expected}, and is {seen}.',
    '运行过程与讲述的不一致。第 {n} 步应为 {expected}，实际为 {seen}。',
  ],
]

/** The Chinese of what every session says, whatever its areas are. */
export const phrasesZh: Phrases = [...commonPhrasesZh, ...answers, ...faults, ...traces]
