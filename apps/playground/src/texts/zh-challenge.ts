import type { challenge } from './challenge.ts'
import { numbersIn } from './numbers.ts'

const { count } = numbersIn('zh-Hans')

/** The UI strings of the challenges, in Simplified Chinese. */
export const challengeZh: typeof challenge = {
  all: '挑战',
  lead: '写一条规则或一个完整的协议，让模拟器找出你的 bug。无需安装。',
  rules: '真实系统中的一条规则',
  protocols: '完整的协议',
  progress: (done, all) => `已通过 ${count.format(done)} / ${count.format(all)}`,
  unknown: (id) => `没有名为“${id}”的挑战。`,

  task: '题目',
  place: (n, all) => `第 ${count.format(n)} 题，共 ${count.format(all)} 题`,
  toPass: '通过条件',
  hint: '提示',
  solution: '参考答案',
  copyLink: '复制链接',
  why: '为什么这样是对的',
  lesson: (title) => `课程：${title}`,
  next: (title) => `下一题：${title}`,
  contained: '代码只在本机浏览器中运行',
  terminal: (id) => `也可以用自己的编辑器完成：\`lockstep challenge ${id}\``,
  nodeHelp: '节点可用的 API',
  nodeLines: [
    '`self.id`、`self.nodes`、`self.peers`、`self.majority`',
    '`self.on(type, (body, from) => reply)` 处理一种消息。处理函数可以是 `async` 的。',
    '`self.send(to, type, body)` 只发送一次。',
    '`await self.call(to, type, body)` 发送一次并得到响应；200 ms 内没有响应则得到 `undefined`。',
    '`await self.ask(to, type, body)` 不断重发，直到收到响应。',
    '`await self.quorum(type, body)` 询问所有节点（包括自己），得到最先响应的多数派的响应。',
    '`self.durable(name, initial)` 提供 `.value` 和 `.set(value)`。在 `await self.sync()` 返回之前，写入可能因崩溃而丢失。',
    '`await self.sleep(ms)`、`self.every(ms, task)`、`self.random()`',
    '`self.show(name, value)` 把一个值显示在图中，`console.log` 的输出显示在结果下方。',
  ],

  editor: '你的 TypeScript 代码',
  fromLink: '这段代码来自链接。只有按下“评测”它才会运行，你的草稿不受影响。',
  isSolution: '这是参考答案。你的草稿不受影响。',
  badLink: '链接中的代码已损坏，因此显示的是你自己的草稿。',
  keep: '用它替换我的草稿',
  toDraft: '回到我的草稿',
  reset: '重新开始',
  resetHint: '在编辑器中撤销即可找回你的代码',
  save: '下载',
  saveLab: '保存为实验文件',
  unsaved: '浏览器无法保存这份草稿。离开之前请先下载。',

  try: '评测',
  tryHint: '在编辑器中按 Ctrl+Enter',
  cancel: '取消',
  stages: {
    scenarios: '预设场景…',
    generated: '自动生成的场景…',
    inputs: '输入表…',
    search: '系统性搜索…',
    seeds: '新的种子…',
    extended: '扩展搜索…',
    shrinking: '正在精简…',
  },
  untilPassed: (seconds) =>
    `搜索 ${count.format(seconds)} 秒后仍未发现违规，才算通过。修改代码或离开本页会取消搜索。`,
  noViolation: '未发现违规。',
  repeat: '复现命令：',
  unavailable: '沙箱无法启动。请检查网络连接，然后重试。',
  results: {
    passed: '通过',
    unsafe: '不安全',
    'too-careful': '过于保守',
    'no-progress': '进展不足',
    error: '代码无法评测',
  },
  stop: (sentence) => `${sentence}。`,
  missed: (goal) => `未达成的目标：${goal}。`,
  note: (sentence, line) =>
    `${line === undefined ? '' : `第 ${line} 行：`}${sentence.replace(/[.。]$/, '')}。`,
  tried: ({ scenarios, generated = 0, inputs, states = 0, seeds }) =>
    `已尝试 ${count.format(scenarios)} 个预设场景${generated === 0 ? '' : `、${count.format(generated)} 个自动生成的场景`}${inputs === 0 ? '' : `、${count.format(inputs)} 组输入`}${states === 0 ? '' : `、系统性搜索的 ${count.format(states)} 个状态`}和 ${count.format(seeds)} 个新种子。这是证据，但不是证明。`,
  bySeed: (seed, before, after) =>
    after < before
      ? `由种子 ${seed} 发现，已从 ${count.format(before)} 步精简到 ${count.format(after)} 步。`
      : `由种子 ${seed} 发现。`,
  byScenario: '由预设场景发现。',
  byGenerated: '由自动生成的场景发现，该场景是根据你的代码的运行过程生成的。',
  bySearch: '由系统性搜索发现，在搜索范围内，这是轮数最少的出错运行。',
  byExtended: '由扩展搜索发现。',
  byInput: '在输入表中发现。已尝试的运行都没有发生这次调用。',
  byCall: '下面的运行中发生了这次调用，只是检查器在这次运行里没有发现错误。',
  notSearched: '这些节点的消息往来始终不停，因此没有进行系统性搜索。',
  stale: '代码已修改，这是修改之前的评测结果。',
  noPicture: '这次运行无法绘制。',
  timeline: '事件经过',
  output: '这次运行的输出',
  run: '运行过程',
  toCall: '转到这次调用',
  recorded: '这次运行是一段录像。请修改代码后重新评测。',

  saved: {
    title: '保存的运行',
    lead: '`lockstep maelstrom test` 和 `lockstep challenge` 会把失败的运行保存为 `run.json`。文件只在这个浏览器里读取，不会启动任何程序。',
    open: '打开一次运行',
    unreadable: (name) => `${name} 不存在，或者不是保存的运行。`,
    excerpt: '这次运行很长，因此只保留了证据前后的消息。',
    evidence: '证据',
    logs: '截至此刻的日志（最新的在前）',
  },
}
