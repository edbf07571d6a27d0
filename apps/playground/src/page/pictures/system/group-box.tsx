import type { GroupOutline } from '@lockstep/sim'
import { createMemo, Index, type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { ChevronRight } from '../../parts/icons.tsx'
import { nodeLabelOf } from '../../stage/accessible-name.ts'
import { epochVariable } from '../../stage/canvas-theme.ts'
import { texts } from '../../texts.ts'
import { speakerOf } from '../../translate-run.ts'
import { type PictureInput, subjectMark } from '../picture-input.ts'
import { type HeldRow, isEnsemble, type Member, membersOf, rowsReserved } from './parts.ts'
import { systemTexts } from './texts.ts'

/** The contents of a group's box: its title, which opens it, and its members. */
export function GroupBox(props: {
  input: PictureInput
  group: GroupOutline
  open: () => void
  /** Replaces the group's own, on the card of a replica. */
  title?: string | undefined
  /** The most rows of all its members. */
  rows?: number
}): JSX.Element {
  const { model } = useApp()
  const title = (): string => props.title ?? speakerOf(props.input.run).say(props.group.title)
  const members = createMemo(() => membersOf(props.input, props.group, props.rows))
  // It depends on the rows of the run, and not on the moment.
  const reserved = createMemo(() =>
    ((run) => run && rowsReserved(run, props.group, props.rows))(model.run()),
  )
  return (
    <>
      <button
        type="button"
        class="group-title"
        title={systemTexts.open(title())}
        onClick={() => props.open()}
      >
        <strong>{title()}</strong>
        <ChevronRight size={14} />
      </button>
      <Show when={props.group.note}>
        {(note) => <p class="group-note">{speakerOf(props.input.run).say(note())}</p>}
      </Show>
      <ul
        class="group-members"
        classList={{ ensemble: isEnsemble(props.input.run, props.group) }}
        style={{ '--rows': reserved() }}
      >
        <Index each={members()}>
          {(member) => (
            <li data-subject={subjectMark(props.input, member().id)}>
              <SmallNode member={member()} />
              <Show when={!isEnsemble(props.input.run, props.group)}>
                <Rows rows={member().rows} fallback={stateOf(member())} />
              </Show>
            </li>
          )}
        </Index>
      </ul>
    </>
  )
}

function stateOf({ status, note, role }: Member): string {
  return status === 'up' ? note || role : texts.pictures[status]
}

/** What a server holds, or else its state in a word. */
export function Rows(props: { rows: readonly HeldRow[]; fallback: string }): JSX.Element {
  return (
    <div class="member-rows">
      <Index each={props.rows} fallback={<p>{props.fallback}</p>}>
        {(row) => (
          <p
            class="held"
            classList={{ wrong: row().isWrong, coloured: row().colour !== undefined }}
            style={{ '--epoch': epochVariable(row().colour) }}
            title={`${row().name} ${row().value}`}
          >
            <span>{row().name}</span>
            <b>{row().value}</b>
          </p>
        )}
      </Index>
    </div>
  )
}

/** A click opens the node's menu. In the Lab it selects nothing, because the inspector would move the picture. */
function SmallNode(props: { member: Member }): JSX.Element {
  const { model, view, guide } = useApp()
  const description = (): string =>
    nodeLabelOf(props.member) + (props.member.isCutOff ? ` · ${texts.pictures.cutOff}` : '')
  const isSelected = (): boolean => {
    const selection = model.selection()
    return selection?.kind === 'node' && selection.id === props.member.id
  }
  const colour = (): number | undefined =>
    props.member.summary?.colour ?? props.member.summary?.epoch
  return (
    <>
      <button
        type="button"
        class="small-node"
        classList={{
          selected: isSelected(),
          highlighted: view.screen() === 'lesson' && guide.targets().includes(props.member.id),
          'cut-off': props.member.isCutOff,
        }}
        data-participant={props.member.id}
        data-role={props.member.summary?.role ?? ''}
        data-state={props.member.status}
        data-shape={props.member.summary?.shape}
        style={{ '--epoch': epochVariable(colour()) }}
        aria-label={description()}
        aria-haspopup="menu"
        title={description()}
      >
        {props.member.label}
      </button>
    </>
  )
}
