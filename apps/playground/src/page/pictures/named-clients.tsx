import { Index, type JSX } from 'solid-js'
import type { Drawing } from './drawing.ts'
import { Participant } from './participant.tsx'
import { participantInfoOf, shownOperations } from './participant-info.ts'
import type { PictureInput } from './picture-input.ts'
import { undrawnClients } from './step-focus.ts'

/** The clients that a step is about and that its pictures lack, each with its latest operation. */
export function NamedClients(props: {
  input: PictureInput
  drawings: readonly Drawing[]
}): JSX.Element {
  const latestOf = (id: string) =>
    shownOperations(
      props.input,
      props.input.run.operationsBy(id).newest(1, props.input.moment.at),
    )[0]
  return (
    <Index each={undrawnClients(props.input, props.drawings)}>
      {(id) => (
        <div class="named-client" data-subject>
          <Participant participant={participantInfoOf(props.input, id())} />
          <code classList={{ wrong: latestOf(id())?.isWrong === true }}>
            {latestOf(id())?.text}
          </code>
        </div>
      )}
    </Index>
  )
}
