import type { JSX } from 'solid-js'
import { act } from '../app/acting.ts'
import { useApp } from '../app/context.ts'
import { changeRow } from '../app/members.ts'
import { repairsOf } from '../app/repairs.ts'
import { participantName } from '../translate-run.ts'
import type { Divider } from './dividers.ts'
import { stageTexts } from './texts.ts'

/** Ends the partition that a divider shows. */
export function HealButton(props: { divider: Divider }): JSX.Element {
  const { model } = useApp()
  const names = (): readonly string[] =>
    props.divider.group.map((id) => participantName(model.run(), id))
  const heal = (): void => {
    const run = model.run()
    if (run !== undefined) act(model, ...repairsOf(run, changeRow(model, run), props.divider.group))
  }
  return (
    <button
      type="button"
      class="button heal"
      data-testid="heal"
      aria-label={stageTexts.healBetween(names())}
      style={{ left: `${props.divider.handle.x}px`, top: `${props.divider.handle.y}px` }}
      onClick={heal}
    >
      {stageTexts.heal}
    </button>
  )
}
