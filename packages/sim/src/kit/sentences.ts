import type { Fact, TraceEvent } from '@lockstep/process'
import type { Label } from '../lab/pictures.ts'
import { Speaker } from '../lab/speaker.ts'

const english = new Speaker()

/** Describes a runtime event, such as a crash. Returns `undefined` for routine events. */
export function commonReport(event: TraceEvent): Fact | undefined {
  const { kind, node = '', peer = '', name, value } = event
  if (kind === 'start') return value === 1 ? undefined : { say: 'restarted', node }
  if (kind === 'crash') return name === 'stopped' ? { say: 'stopped', node } : crashOf(node, value)
  if (kind === 'disk') return { say: disks[name] ?? 'disk-copied', node, peer }
  if (kind === 'intrude') return { say: 'forged', name, node, peer }
  const say = plain[kind]
  return say === undefined ? undefined : { say, node }
}

/** `commonReport` as an English sentence. */
export function commonSentence(event: TraceEvent): string | undefined {
  const fact = commonReport(event)
  return fact && english.say(fact)
}

/** An operation with its result, for `reportOperation`: 'get x → 3'. */
export function withResult(request: Label, result: Label): Fact {
  return { say: 'with-result', request, result }
}

const plain: Readonly<Record<string, string>> = {
  violation: 'violated',
  stop: 'asked-to-stop',
  pause: 'paused',
  resume: 'resumed',
  clock: 'clock-changed',
}

const disks: Readonly<Record<string, string>> = {
  empty: 'disk-lost',
  own: 'disk-returned',
  foreign: 'disk-foreign',
}

function crashOf(node: string, count: number): Fact {
  if (count > 1) return { say: 'crashed-losing', node, count }
  return { say: count === 0 ? 'crashed' : 'crashed-losing-one', node }
}
