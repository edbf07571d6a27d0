import { assert } from '@lockstep/process'
import type { Design, DesignPlan, Scenario } from '@lockstep/sim'
import { designLimits, designSetting } from '@lockstep/sim/internal'
import { type Accessor, createSignal, onCleanup } from 'solid-js'
import type { DesignCard } from '../../../session/design-protocol.ts'
import type { LocalizedMessage } from '../../../session/protocol.ts'
import { canonical } from '../../app/canonical.ts'
import type { Model } from '../../app/model.ts'
import { localizedError } from '../../session/session.ts'
import type { Editor } from '../form/editor.ts'
import { openRunner } from '../runner.ts'
import { fill, type FilledTable, loadShipped } from './fill.ts'

/** The most rows that the page fills. They take some minutes. */
export const designsMax = 200

/** What the user has asked the table to compare. */
interface SurveyOptions {
  /** Whether the rows are the lab's named designs, or else the combinations of `parts`. */
  readonly isNamed: boolean
  readonly parts: readonly string[]
  readonly seeds: number
}

/** Fills the table of designs beside the current run. */
export interface Survey {
  readonly options: Accessor<SurveyOptions>
  /** It has no rows if its plan has more than `designsMax`. */
  readonly table: Accessor<FilledTable | undefined>
  readonly state: Accessor<'idle' | 'running' | 'cancelled' | 'complete'>
  readonly problem: Accessor<LocalizedMessage | undefined>
  /** Whether a setting that the table does not compare has changed since. */
  readonly isOutdated: Accessor<boolean>
  /** Makes only the runs that were not made before. */
  run(change?: Partial<SurveyOptions>): Promise<void>
  /** Makes all runs. */
  runAgain(): Promise<void>
  cancel(): void
}

export function createSurvey(model: Model, editor: Editor): Survey {
  const design = () => editor.form()?.design
  const [changed, setChanged] = createSignal<Partial<SurveyOptions>>({})
  const [table, setTable] = createSignal<FilledTable>()
  const [state, setState] = createSignal<ReturnType<Survey['state']>>('idle')
  const [problem, setProblem] = createSignal<LocalizedMessage>()
  const options = (): SurveyOptions => ({
    isNamed: (design()?.named.length ?? 0) > 0,
    parts: design()?.compared ?? [],
    seeds: designLimits.usualSeeds,
    ...changed(),
  })
  let current = new AbortController()
  const cancel = (): void => {
    if (state() !== 'running') return
    current.abort()
    setState('cancelled')
  }
  onCleanup(cancel)
  const start = async (isFresh: boolean): Promise<void> => {
    cancel()
    const card = design()
    if (card === undefined) return
    const own = new AbortController()
    const { signal } = own
    const runner = openRunner(model, 'designs')
    signal.addEventListener('abort', () => runner.close())
    current = own
    setProblem(undefined)
    setState('running')
    try {
      const [plan] = await Promise.all([
        planOf(model, card, options()),
        loadShipped(card.short.lab),
      ])
      signal.throwIfAborted()
      if (plan.designs.length > designsMax) setTable({ plan, rows: [], done: 0, all: 0 })
      else await fill(plan, { runner, isFresh, signal, show: setTable })
      setState('complete')
    } catch (error) {
      if (signal.aborted) return
      setProblem(localizedError(error))
      setState('cancelled')
    } finally {
      own.abort()
    }
  }
  const run: Survey['run'] = (change) => {
    setChanged((before) => ({ ...before, ...change }))
    return start(false)
  }
  const isOutdated = (): boolean => {
    const [plan, card] = [table()?.plan, design()]
    if (plan === undefined || card === undefined) return false
    if (canonical(plan.scenario) !== canonical(withoutParts(card, card.short))) return true
    return plan.names === undefined && !plan.designs.some((one) => isInUse(editor, one))
  }
  return { options, table, state, problem, isOutdated, run, runAgain: () => start(true), cancel }
}

/** Whether the open run has this design. */
export function isInUse(editor: Editor, design: Design): boolean {
  return Object.entries(design).every(([name, value]) => editor.setting(name)?.value === value)
}

async function planOf(model: Model, card: DesignCard, options: SurveyOptions): Promise<DesignPlan> {
  const parts = options.isNamed ? [designSetting] : options.parts
  const { seeds } = options
  const response = await model.request({ type: 'plan', scenario: card.short, parts, seeds })
  assert(response.type === 'planned', 'a plan is the response')
  // Each row has all parts that have an effect. The others would only keep equal runs apart.
  return { ...response.plan, scenario: withoutParts(card, response.plan.scenario) }
}

function withoutParts({ parts }: DesignCard, scenario: Scenario): Scenario {
  const others = Object.entries(scenario.config ?? {}).filter(
    ([key]) => !parts.some(({ name }) => name === key),
  )
  return { ...scenario, config: Object.fromEntries(others) }
}
