import type { Fact } from '@lockstep/process'
import { type Sentences, Speaker } from '@lockstep/sim'

const en = {
  syntax: 'Syntax error: {message}',
  threw: 'The code threw: {message}',
  'endless-loop': 'This loop does not end',
  impure:
    '{name} would make two runs of one seed differ. A rule uses only its arguments, and a node uses self.random and self.sleep',
  'unknown-module': 'There is no module {name} here. You can import {known}',
  'not-exported': 'The code must export a function: export function {name}(…)',
  'no-lab': 'The code must end with: export default defineLab({ name, build, client, judges })',
  'too-long': 'The code has more than {max} characters',
  'wrong-type': '{call} returned {result}, but its type is {type}',
  'not-deterministic':
    'Two runs of one seed differ. The code must keep nothing outside of its own variables',
  undecided: 'A checker could not decide: {text}',
  returned: '{call} returned {result}',
  replied: '{node} answered {request} with {result}',
  restless: 'The run does not come to rest: it was ended after {steps} steps. Send fewer messages',
  silent: 'The code stopped responding, and was ended. Look for an endless loop or a growing list',
  'too-slow': 'Grading took more than two minutes, and was ended',
  unreadable: 'The grader sent something that is no report, and was ended',
} as const

const zh: Readonly<Record<keyof typeof en, string>> = {
  syntax: '语法错误：{message}',
  threw: '代码抛出了异常：{message}',
  'endless-loop': '这个循环不会结束',
  impure:
    '{name} 会让同一个种子的两次运行不同。规则只能使用它的参数，节点请使用 self.random 和 self.sleep',
  'unknown-module': '这里没有模块 {name}。可以导入的有 {known}',
  'not-exported': '代码必须导出一个函数：export function {name}(…)',
  'no-lab': '代码必须以此结尾：export default defineLab({ name, build, client, judges })',
  'too-long': '代码超过了 {max} 个字符',
  'wrong-type': '{call} 返回了 {result}，但它的类型应为 {type}',
  'not-deterministic': '同一个种子的两次运行不同。代码不能在自己的变量之外保存任何状态',
  undecided: '检查器无法判定：{text}',
  returned: '{call} 返回了 {result}',
  replied: '{node} 对 {request} 的回答是 {result}',
  restless: '运行始终没有平静下来，已在 {steps} 步后终止。请减少消息数量',
  silent: '代码不再响应，已被终止。请检查是否有死循环或不断增长的列表',
  'too-slow': '评测超过了两分钟，已被终止',
  unreadable: '评测器发来的内容不是评测报告，已被终止',
}

/** The sentences for the notes of a report. */
export const noteSentences: Readonly<Record<'en' | 'zh', Sentences>> = { en, zh }

/** A note of a report, without a full stop. */
export function sayNote(fact: Fact, language: 'en' | 'zh'): string {
  return new Speaker({ language, sentences: noteSentences[language] }).say(fact)
}
