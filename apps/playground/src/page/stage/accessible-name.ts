import { texts } from '../texts.ts'
import type { NodeAppearance } from './appearance.ts'

/** The name, role and note of a node, or its name and that it is down. */
export function nodeLabelOf({ name, status, summary, role, note }: NodeAppearance): string {
  const { stage } = texts
  const isStarting = summary === undefined && status === 'up'
  const state = isStarting ? stage.starting : stage.state[status]
  if (summary === undefined) return stage.node(name, stage.starting, '', state)
  return stage.node(name, role, note, state)
}

/** The name of a client, and whether it runs. */
export function describeClient({ name, status }: NodeAppearance): string {
  return texts.stage.client(name, texts.stage.state[status])
}
