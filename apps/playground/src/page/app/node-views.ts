import { type Accessor, createEffect, createSignal, onCleanup } from 'solid-js'
import type { FromSession, NodeView } from '../../session/protocol.ts'
import { RefusedError, localizedError } from '../session/session.ts'
import { translateMessage } from '../texts.ts'
import type { Model } from './model.ts'

const pausedMs = 40
const playingMs = 400

/** The full state of all nodes at the cursor. It is fetched only while a panel uses it and `isWanted` holds. */
export function createNodeViews(
  model: Model,
  isWanted: () => boolean = () => true,
): {
  readonly nodes: Accessor<readonly NodeView[] | undefined>
  readonly problem: Accessor<string | undefined>
} {
  const [nodes, setNodes] = createSignal<readonly NodeView[]>()
  const [problem, setProblem] = createSignal<string>()
  let isInFlight = false
  let stale = false
  let timer: ReturnType<typeof setTimeout> | undefined

  const show = (response: FromSession): void => {
    setProblem(undefined)
    if (response.type === 'views') setNodes(response.nodes)
  }
  const refresh = async (): Promise<void> => {
    timer = undefined
    const run = model.run()
    if (run === undefined) return
    if (isInFlight) {
      stale = true
      return
    }
    isInFlight = true
    stale = false
    const step = run.trace.step[Math.max(0, model.player.moment.row)] ?? 0
    const response = await model.request({ type: 'look', step }).catch((error: unknown) => error)
    isInFlight = false
    if (response instanceof RefusedError && response.code === 'overtaken') stale = true
    else if (response instanceof Error) setProblem(translateMessage(localizedError(response)))
    else show(response as FromSession)
    if (stale) schedule()
  }
  const schedule = (): void => {
    timer ??= setTimeout(() => void refresh(), model.player.playing() ? playingMs : pausedMs)
  }
  createEffect(() => {
    model.player.shown()
    model.run()
    if (isWanted()) schedule()
  })
  onCleanup(() => clearTimeout(timer))
  return { nodes, problem }
}
