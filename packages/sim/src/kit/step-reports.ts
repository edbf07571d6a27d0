import {
  dropReasons,
  type Fact,
  type Message,
  type TraceEvent,
  type TraceKind,
} from '@lockstep/process'
import type { Label } from '../lab/pictures.ts'
import { Speaker } from '../lab/speaker.ts'
import type { Views } from '../lab/views.ts'
import { linksReport } from './links.ts'
import { commonReport } from './sentences.ts'

/** How a lab names its messages and its marks. */
type Naming = Partial<Pick<Views<never, never>, 'glyph' | 'report'>>

const english = new Speaker()
/** Only this many of a step's last marks are reported. */
const marksMax = 2

/** Describes a step of any protocol: by its marks if the lab reports any, and otherwise by its cause and messages. */
export function commonStep(events: readonly TraceEvent[], naming: Naming = {}): readonly Fact[] {
  const [first] = events
  if (first === undefined) return []
  const same = events.filter(({ kind }) => kind === first.kind)
  if (first.kind === 'cut' || first.kind === 'mend') return [linksReport(same)]
  if (first.kind === 'start' && same.length > 1) {
    return [{ say: 'all-started', nodes: same.map(({ node = '' }) => node) }]
  }
  const marks = events
    .flatMap((event) => (event.kind === 'mark' ? (naming.report?.(event) ?? []) : []))
    .slice(-marksMax)
  if (marks.length > 0)
    return [naming.report?.(first) ?? [], marks].flat().filter(isFirstOccurrence)
  const sent = events.filter(({ kind }) => kind === 'send')
  const { kind, node = '', peer = '' } = first
  const labels = sent.map((one) => labelOf(one, naming)).filter(isFirstOccurrence)
  const peers = [...new Set(sent.map((one) => one.peer ?? ''))]
  const cause = naming.report?.(first) ?? causeReport(first, naming)
  // What a client sends after its result belongs to its next operation.
  const hasResult = events.some((one) => one.kind === 'ok' || one.kind === 'fail')
  if (sent.length === 0 || hasResult) return [cause]
  if (cause.say === 'received' && peers.join() === peer) {
    return [{ ...cause, say: 'answered', answers: labels }]
  }
  const sending = { say: 'sent', node: sent[0]?.node ?? node, labels, peers }
  // A timer or the start of an operation says less than the message that follows.
  return kind === 'send' || kind === 'fire' || kind === 'invoke' ? [sending] : [cause, sending]
}

/** `commonStep` in English, with the types of the messages as their labels. */
export function commonTelling(events: readonly TraceEvent[]): string {
  return english.tell(commonStep(events))
}

/** The cause of a step, in English: a message, a timer, a disk, a client or a fault. */
export function causeOf(event: TraceEvent): string {
  return english.say(causeReport(event, {}))
}

function causeReport(event: TraceEvent, naming: Naming): Fact {
  const { kind, node = '', peer = '' } = event
  if (kind === 'deliver') return { say: 'received', node, peer, label: labelOf(event, naming) }
  if (kind === 'send') return { say: 'sent', node, peers: peer, labels: labelOf(event, naming) }
  const say = causes[kind]?.(event)
  return say === undefined ? (commonReport(event) ?? { say: 'went-on', node }) : { say, node, peer }
}

const losses: Readonly<Record<string, string>> = {
  cut: 'lost-on-cut',
  'receiver-down': 'lost-to-crash',
}

const phases: Readonly<Record<string, string>> = {
  heal: 'run-heals',
  quiet: 'run-quiet',
  final: 'run-final',
  end: 'run-ends',
}

const causes: Readonly<Partial<Record<TraceKind, (event: TraceEvent) => string>>> = {
  start: ({ value }) => (value === 1 ? 'started' : 'restarted'),
  duplicate: () => 'duplicated',
  drop: ({ value }) => losses[dropReasons[value] ?? ''] ?? 'lost',
  fire: () => 'timer-fired',
  sync: () => 'synced',
  'hang-up': () => 'hung-up',
  invoke: () => 'invoked',
  ok: () => 'succeeded',
  fail: () => 'failed',
  info: () => 'timed-out',
  slow: ({ value }) => (value === 0 ? 'link-fast' : 'link-slow'),
  lose: ({ value }) => (value === 0 ? 'link-reliable' : 'link-lossy'),
  hold: () => 'link-held',
  release: () => 'link-released',
  stall: ({ value }) => (value === 0 ? 'disk-fast' : 'disk-slow'),
  throttle: ({ value }) => (value === 0 ? 'unthrottled' : 'throttled'),
  phase: ({ name }) => phases[name] ?? 'run-begins',
}

function labelOf(event: TraceEvent, { glyph }: Naming): Label {
  const { name, data } = event
  const isMessage = typeof data === 'object' && data !== null && 'type' in data
  return (isMessage ? glyph?.(data as Message, event).label : undefined) ?? name
}

function isFirstOccurrence(label: Label, at: number, all: readonly Label[]): boolean {
  return all.findIndex((other) => JSON.stringify(other) === JSON.stringify(label)) === at
}
