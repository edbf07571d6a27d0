import type { Phrases } from '@lockstep/sim'

/** What a person hears who changes the members of a live cluster. */
export const members: Phrases = [
  ['lists the voters and the learners', '列出投票节点和学习者'],
  ['gives a learner a vote', '给学习者投票权'],
  ['makes a voter a learner', '把投票节点变为学习者'],
  ['transfers leadership to a voter', '把领导权转交给一个投票节点'],
  ['{node} votes already.', '{node} 已有投票权。'],
  ['{node} runs, has caught up, and votes.', '{node} 正在运行，已赶上进度，并有投票权。'],
  ['{node} votes.', '{node} 有投票权。'],
  ['{node} learns, and has no vote.', '{node} 是学习者，没有投票权。'],
  ['{node} runs, but is not a member.', '{node} 正在运行，但不是成员。'],
  ['{node} learns, but has no vote.', '{node} 是学习者，还没有投票权。'],
  ['Add {node} again to continue, or remove {node}.', '再次加入 {node} 可以继续，也可以移除它。'],
  ['{node} is no longer a member, and has ended.', '{node} 已不是成员，并已结束。'],
  ['Its disk stays.', '它的磁盘保留不变。'],
  ['There is no node {node}.', '没有节点 {node}。'],
  ['{node} is still a member.', '{node} 仍是成员。'],
  ['Nothing was changed.', '什么都没有改变。'],
  ['The leader transfers leadership to {node}.', 'Leader 把领导权转交给 {node}。'],
  [
    'Leadership was not transferred: no leader answered in time, {node} is not a voter, or {node} leads already.',
    '领导权没有转交：没有 Leader 及时回答，或 {node} 没有投票权，或 {node} 已是 Leader。',
  ],
  [
    'Without {node} too few voters run to commit anything: {nodes} would be missing.',
    '没有 {node}，运行中的投票节点就太少，无法提交：缺少 {nodes|、}。',
  ],
  ['Start it first, or add a node.', '请先启动它，或加入一个节点。'],
  ['Start them first, or add a node.', '请先启动它们，或加入一个节点。'],
  [
    'There is no leader now, and only a leader can list or change the members.',
    '现在没有 Leader，而只有 Leader 能列出或变更成员。',
  ],
  ['Start nodes until a majority of the voters runs.', '请启动节点，直到多数投票节点在运行。'],
]
