import { decodeLink, encodeLink, type Scenario } from '@lockstep/sim'
import { type Accessor, createEffect, createMemo, createSignal, on, onCleanup } from 'solid-js'
import type { Measurement } from '../../session/experiment-protocol.ts'
import type { App } from '../app/context.ts'
import type { Editor } from '../form/editor.ts'
import { localizedError } from '../session/session.ts'
import { texts } from '../texts.ts'

/** A kept run, A, beside the one that the form changes, B. */
export interface Comparison {
  readonly scenario: Accessor<Scenario | undefined>
  /** `undefined` until A has run. */
  readonly measured: Accessor<Measurement | undefined>
  /** Keeps the current run as A. With a lab, B becomes the same experiment in that lab. */
  keep(lab?: string): Promise<boolean>
  swap(): Promise<boolean>
  end(): void
}

export function createComparison({ model, view }: App, editor: Editor): Comparison {
  const link = createMemo(() => view.study().versus)
  const [measured, setMeasured] = createSignal<Measurement>()
  const end = (): void => view.setStudy({ versus: undefined })
  const scenario = createMemo(() => scenarioIn(link()))
  createEffect(
    on([link, model.welcome], ([encoded]) => {
      setMeasured(undefined)
      const kept = scenario()
      if (encoded !== undefined && kept === undefined)
        model.notices.show(texts.share.badLink, 'error')
      if (kept === undefined) return end()
      let isWanted = true
      onCleanup(() => {
        isWanted = false
      })
      model.request({ type: 'measure', slot: 'compare', scenario: kept }).then(
        (response) => isWanted && response.type === 'measured' && setMeasured(response),
        (error: unknown) => {
          // After a lost connection, the next welcome runs it again.
          if (!isWanted || model.status() !== 'ready') return
          model.notices.show(localizedError(error), 'error')
          end()
        },
      )
    }),
  )
  /** Makes the current run A once another one has opened in its place. */
  const replace = async (open: (current: Scenario) => Promise<boolean>): Promise<boolean> => {
    await editor.settled()
    const header = model.run()?.header
    if (header === undefined || !(await open(header.scenario))) return false
    view.setStudy({ versus: header.link })
    return true
  }
  const keep = async (lab?: string): Promise<boolean> => {
    const isKept = await replace(
      async (current) => lab === undefined || model.openNew(lab, current),
    )
    const [a, b] = [scenario(), model.run()?.header.scenario]
    // B may need longer to get over the faults. Rates can be compared only over the same time.
    if (isKept && a?.load !== undefined && b !== undefined && b.healMs > a.healMs) {
      const { healMs, finalReadsMs } = b
      view.setStudy({ versus: encodeLink({ ...a, healMs, ...(finalReadsMs && { finalReadsMs }) }) })
    }
    return isKept
  }
  return {
    scenario,
    measured,
    keep,
    swap: () =>
      replace((current) => model.open(scenario() ?? current, undefined, model.player.moment.at)),
    end,
  }
}

/** The scenario of a link, which the session validates. */
export function scenarioIn(link: string | undefined): Scenario | undefined {
  try {
    const data = link === undefined ? undefined : decodeLink(link)
    return typeof data === 'object' && data !== null && 'lab' in data
      ? (data as Scenario)
      : undefined
  } catch {
    return undefined
  }
}
