import type { JSX } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { joiningNode } from '../../app/members.ts'
import { Plus } from '../../parts/icons.tsx'
import { stageTexts } from '../../stage/texts.ts'
import { texts } from '../../texts.ts'

/** Adds a node to the cluster, and says which change of a live one is in progress. */
export function AddNode(): JSX.Element {
  const { model } = useApp()
  const next = (): string | undefined => joiningNode(model)
  const title = (): string => {
    const change = model.changing()
    if (change === undefined) return next() === undefined ? texts.members.full : stageTexts.addNode
    return texts.members[change.do === 'add' ? 'adding' : 'removing'](change.node)
  }
  const hint = (): string => {
    const node = next()
    return node === undefined ? texts.members.fullHint : texts.members.addHint(node)
  }
  const isIdle = (): boolean => model.changing() === undefined && next() !== undefined
  const add = (): void => {
    const node = next()
    if (isIdle() && node !== undefined) void model.changeMembers({ do: 'add', node })
  }
  // A disabled button would lose the focus while a change is in progress.
  return (
    <button
      type="button"
      class="button"
      data-testid="add-node"
      title={hint()}
      aria-disabled={!isIdle()}
      aria-busy={model.changing() !== undefined}
      onClick={add}
    >
      <Plus size={14} />
      <span aria-live="polite">{title()}</span>
    </button>
  )
}
