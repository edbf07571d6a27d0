import '../../styles/system.css'
import { createEffect, createMemo, createSignal, type JSX, on, Show } from 'solid-js'
import type { OperationCard } from '../../../session/protocol.ts'
import { useApp } from '../../app/context.ts'
import type { PictureInput } from '../picture-input.ts'
import { GroupsCard } from './groups-card.tsx'
import { RequestCard } from './request-card.tsx'
import { RulesCard } from './rules-card.tsx'
import { rulesAt } from './rules.ts'
import { latestOf, requestsAt, waterfallOf } from './waterfall.ts'

export { GroupBar } from './group-bar.tsx'

/** A composed lab's rules, the way of one request, and its groups, which `open` their own pictures. */
export function SystemCards(props: {
  input: PictureInput
  open: (group: string) => void
}): JSX.Element {
  const { model } = useApp()
  // The request stays when the user selects a node, for example to crash it.
  const [pinnedId, setPinnedId] = createSignal<number>()
  createEffect(
    on(model.selection, (selection) => {
      if (selection === undefined || selection.kind === 'operation') setPinnedId(selection?.id)
    }),
  )
  const follow = (operation: OperationCard | undefined): void => {
    setPinnedId(operation?.id)
    model.select(operation && { kind: 'operation', id: operation.id })
  }
  const requests = createMemo(() => requestsAt(props.input))
  const pinned = (): OperationCard | undefined => requests().find(({ id }) => id === pinnedId())
  const harm = () => model.recording.judged()?.harm
  const waterfall = createMemo(() => {
    const operation = pinned() ?? latestOf(props.input, requests(), harm())
    return operation && waterfallOf(props.input, operation)
  })
  const rules = createMemo(() => {
    const judged = model.recording.judged()
    return rulesAt(props.input, judged?.verdicts, judged?.live?.stage, harm())
  })
  return (
    <div class="system" data-testid="system">
      <Show when={rules().length > 0}>
        <RulesCard rules={rules()} />
      </Show>
      <RequestCard
        input={props.input}
        requests={requests()}
        waterfall={waterfall()}
        isPinned={pinned() !== undefined}
        follow={follow}
      />
      <GroupsCard input={props.input} open={props.open} />
    </div>
  )
}
