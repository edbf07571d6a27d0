import type { NodeId } from '@lockstep/process'
import type { OperationCard } from '../../session/protocol.ts'
import type { Run } from '../run/run.ts'
import type { Life } from '../run/states.ts'
import { sayLabel, saySummary, speakerOf } from '../speech.ts'
import { texts } from '../texts.ts'
import type { Shot } from './shot.ts'

/** How every picture introduces a participant. */
export interface Standing {
  readonly id: NodeId
  readonly name: string
  readonly life: Life
  /** Its role, its epoch and whether it is cut off, or that it is down. */
  readonly notes: readonly string[]
  readonly colour: number | undefined
}

/** Whether a server has no link to most of the others, as on the minority side of a partition. */
function isCutOff(run: Run, id: NodeId, row: number): boolean {
  const peers = run.isClient(id) ? [] : run.nodesAt(row).filter((peer) => peer !== id)
  return peers.filter((peer) => run.states.link(id, peer, row).cut).length > peers.length / 2
}

export function standingOf({ run, moment: { row } }: Shot, id: NodeId): Standing {
  const name = speakerOf(run).name(id)
  const summary = run.summaries.after(id, row)
  // Before its first start a server is not down yet.
  const life = summary === undefined && !run.isClient(id) ? 'up' : run.lifeAt(id, row)
  const said = saySummary(run, summary)
  const role = life === 'up' ? said.role : texts.pictures[life]
  const reach = isCutOff(run, id, row) ? texts.pictures.cutOff : ''
  const notes = life === 'down' ? [role] : [role, said.note, reach]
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
        text: hasEnded ? outcomeText(run, one) : sayLabel(run, one.asked, one.askedLabel),
        from: one.invokedAt,
        to: hasEnded ? one.endedAt : Number.POSITIVE_INFINITY,
        isWrong: wrong.some((other) => other.id === one.id),
      }
    })
}

function outcomeText(run: Run, { text, label, outcome }: OperationCard): string {
  const said = sayLabel(run, text, label)
  if (outcome === 'ok') return said.includes('→') ? said : `${said} ✓`
  return `${said} → ${outcome === 'fail' ? texts.pictures.failed : texts.pictures.unknown}`
}
