import type { NodeId } from '@lockstep/process'
import type { OperationCard } from '../../session/protocol.ts'
import type { Life } from '../run/states.ts'
import { speakerOf } from '../speech.ts'
import { say, texts } from '../texts.ts'
import type { Shot } from './shot.ts'

/** How every picture introduces a participant. */
export interface Standing {
  readonly id: NodeId
  readonly name: string
  readonly life: Life
  /** Its role and its epoch, or that it is down. */
  readonly notes: readonly string[]
  readonly colour: number | undefined
}

export function standingOf({ run, moment: { row } }: Shot, id: NodeId): Standing {
  const name = speakerOf(run).name(id)
  const summary = run.summaries.after(id, row)
  // Before its first start a server is not down yet.
  const life = summary === undefined && !run.isClient(id) ? 'up' : run.lifeAt(id, row)
  const role = life === 'up' ? say(summary?.role ?? '') : texts.pictures[life]
  const notes = [role, life === 'down' ? '' : say(summary?.note ?? '')]
  const isTelling = (note: string): boolean =>
    note !== '' && !name.toLowerCase().includes(note.toLowerCase())
  return {
    id,
    name,
    life,
    notes: notes.filter(isTelling),
    colour: summary?.colour ?? summary?.epoch,
  }
}

/** An operation of a client as far as it has come. Its result stays hidden until it is there. */
export interface ShownOperation {
  readonly id: number
  readonly text: string
  readonly from: number
  /** Infinity while it runs. */
  readonly to: number
  readonly isWrong: boolean
}

/** The operations that a client has begun up to the moment. */
export function operationsOf(
  { run, moment, findings }: Shot,
  id: NodeId,
): readonly ShownOperation[] {
  const wrong = findings.flatMap(({ row, operations }) => (row <= moment.row ? operations : []))
  return run.operations
    .filter(({ client, invokedAt }) => invokedAt <= moment.at && run.clientOf(client) === id)
    .map((one) => {
      const hasEnded = one.endedAt !== undefined && one.endedAt <= moment.at
      return {
        id: one.id,
        text: hasEnded ? outcomeText(one) : say(one.asked),
        from: one.invokedAt,
        to: hasEnded ? one.endedAt : Number.POSITIVE_INFINITY,
        isWrong: wrong.some((other) => other.id === one.id),
      }
    })
}

function outcomeText({ text, outcome }: OperationCard): string {
  if (outcome === 'ok') return say(text).includes('→') ? say(text) : `${say(text)} ✓`
  return `${say(text)} → ${outcome === 'fail' ? texts.pictures.failed : texts.pictures.unknown}`
}
