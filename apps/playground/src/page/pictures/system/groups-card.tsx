import { createMemo, Index, type JSX } from 'solid-js'
import { speakerOf } from '../../translate-run.ts'
import type { PictureInput } from '../picture-input.ts'
import { begunOperations, hasEnded } from './parts.ts'
import { systemTexts } from './texts.ts'

/** How far the clients have come, and a button for each group, which opens its own pictures. */
export function GroupsCard(props: {
  input: PictureInput
  open: (group: string) => void
}): JSX.Element {
  const speaker = () => speakerOf(props.input.run)
  const system = () => props.input.run.header.system
  const begun = createMemo(() => begunOperations(props.input))
  const ended = (): number => begun().filter((one) => hasEnded(one, props.input.moment.at)).length
  return (
    <div class="system-card" role="group" aria-label={systemTexts.architecture}>
      <strong>{systemTexts.architecture}</strong>
      <p class="meta">
        {speaker().say(system()?.clientsTitle ?? systemTexts.clients)} ·{' '}
        {systemTexts.answered(ended())} · {systemTexts.waiting(begun().length - ended())}
      </p>
      <ul class="system-groups">
        <Index each={system()?.groups}>
          {(group) => (
            <li data-group={group().name}>
              <button
                type="button"
                class="button"
                title={systemTexts.open(speaker().say(group().title))}
                onClick={() => props.open(group().name)}
              >
                {speaker().say(group().title)}
              </button>
            </li>
          )}
        </Index>
      </ul>
    </div>
  )
}
