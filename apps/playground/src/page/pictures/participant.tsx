import { Index, type JSX } from 'solid-js'
import { useApp } from '../app/context.ts'
import type { ParticipantInfo } from './participant-info.ts'

/** The name and role of a participant in a picture. `ParticipantClicks` handles its clicks. */
export function Participant(props: {
  participant: ParticipantInfo
  style?: JSX.CSSProperties
}): JSX.Element {
  const { model, view, guide } = useApp()
  const role = (): string | undefined => {
    const { id, status } = props.participant
    return status === 'down' ? '' : model.run()?.summaries.after(id, model.player.shown().row)?.role
  }
  return (
    <button
      type="button"
      class="participant"
      classList={{
        highlighted: view.screen() === 'lesson' && guide.targets().includes(props.participant.id),
      }}
      data-participant={props.participant.id}
      data-status={props.participant.status}
      data-role={role()}
      aria-haspopup="menu"
      style={props.style}
    >
      <strong>{props.participant.name}</strong>
      <Index each={props.participant.notes}>{(note) => <span>{note()}</span>}</Index>
    </button>
  )
}
