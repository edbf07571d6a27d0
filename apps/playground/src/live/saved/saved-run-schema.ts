import { between, recordSchemas } from '@lockstep/grader/internal/record-schema'
import { pictureKinds } from '@lockstep/sim'
import { serverKinds } from '@lockstep/sim/internal'
import * as v from 'valibot'
import type { LiveStanding } from '../../session/live-verdict-protocol.ts'
import { faultSchema } from '../../session/requests.ts'
import type { SavedRun } from './saved-run.ts'

/** A live run may go on for days, and its people type long values. */
const record = recordSchemas(1_000)
const { text, name, count, index, time, label, speech, operation, rows } = record
const optional = v.exactOptional
const number = v.number()
const few = <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.maxLength(256))
const names = few(name)
const words = v.record(name, text)

/** What the pictures read of a scenario. */
const shownScenario = v.object({
  v: v.literal(1),
  lab: name,
  seed: number,
  nodes: count,
  flaws: optional(names),
  sites: optional(v.pipe(v.record(name, v.array(name)), v.maxEntries(256))),
  defaultSite: optional(name),
  links: optional(
    few(v.object({ between: v.tuple([name, name]), delayMs: number, loss: optional(number) })),
  ),
  work: v.object({ script: v.tuple([]), timeoutMs: number }),
  faults: v.tuple([]),
  healMs: number,
  quietMs: number,
})

const lab = v.object({
  name,
  title: text,
  system: text,
  note: optional(text),
  flaws: few(v.object({ name, text })),
  roles: names,
  legend: v.object({ epoch: name, shapes: words, glyphs: words, around: optional(text) }),
  consoleExamples: few(text),
  live: v.boolean(),
})

const group = v.object({
  name,
  title: label,
  note: optional(label),
  kind: optional(v.picklist(serverKinds)),
  members: names,
  calls: optional(names),
  epoch: optional(name),
  pictures: optional(few(v.picklist(pictureKinds))),
  lesson: optional(name),
})

const place = v.object({ kind: v.picklist(serverKinds), tier: number, card: optional(label) })

const opened = v.object({
  type: v.literal('opened'),
  request: count,
  world: v.literal('live'),
  scenario: shownScenario,
  link: text,
  nodes: names,
  clients: names,
  epoch: name,
  speech,
  system: optional(
    v.object({ groups: few(group), clientsTitle: optional(label), roles: names, rules: names }),
  ),
  places: optional(few(v.tuple([name, place]))),
  fromRow: count,
})

const verdict = v.intersect([
  record.verdict,
  v.object({ rule: optional(name), evidence: optional(few(operation)) }),
])

const standing: v.GenericSchema<unknown, LiveStanding> = v.object({
  stage: v.picklist(['running', 'concluding', 'final']),
  operations: count,
  waiting: names,
  idle: names,
  outsideKeys: optional(few(text)),
  hasOutsiders: v.exactOptional(v.boolean()),
  off: few(v.picklist(['invariants', 'replicas', 'demands'])),
})

const judged = v.object({
  type: v.literal('judged'),
  verdict,
  verdicts: few(verdict),
  steps: count,
  end: time,
  marks: v.record(name, count),
  live: standing,
})

const cell = v.object({ text, label: text, epoch: number, width: optional(number) })
const board = v.array(v.object({ title: text, cells: v.array(cell), key: optional(text) }))
const changes = v.array(v.object({ ...record.change.entries, board: optional(board) }))
const members = { nodes: names, next: optional(name) }

const excerpt = v.pipe(
  v.tupleWithRest(
    [
      v.object({
        type: v.literal('keyframe'),
        row: count,
        state: rows,
        changes,
        members: optional(v.object(members)),
      }),
    ],
    v.variant('type', [
      v.object({ type: v.literal('rows'), rows }),
      v.object({ type: v.literal('summaries'), fromRow: index, changes }),
      v.object({ type: v.literal('nodes'), row: count, ...members }),
      v.object({ type: v.literal('operations'), changed: v.array(operation) }),
    ]),
  ),
  v.check(([keyframe, ...messages]) => {
    let next = keyframe.row
    for (const message of messages) {
      if (message.type !== 'rows') continue
      if (message.rows.from !== next) return false
      next += message.rows.at.length
    }
    return keyframe.state.from === 0
  }, 'some events are missing'),
)

const action = { at: time, by: name, what: label }

/** The session validates `scenario` and the operations before it runs them, because only it has their lab. */
export const savedRunSchema = v.object({
  scenario: v.looseObject({ lab: name }),
  experiment: optional(name),
  factor: between(1, 1_000),
  lab,
  opened,
  judged,
  clients: v.object({ type: v.literal('clients'), clients: names, names: speech.entries.names }),
  begunAt: time,
  foundAt: optional(time),
  omittedActions: count,
  actions: v.array(
    v.union([
      v.object({ ...action, fault: faultSchema }),
      v.object({ ...action, op: v.unknown() }),
    ]),
  ),
  excerpt,
}) as v.GenericSchema as v.GenericSchema<unknown, SavedRun>
