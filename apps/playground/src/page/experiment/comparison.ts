import { decodeLink, type Scenario, type Setting } from '@lockstep/sim'
import { type Accessor, createEffect, createMemo, createSignal, on, onCleanup } from 'solid-js'
import type { Measurement } from '../../session/experiment-protocol.ts'
import { canonical } from '../app/canonical.ts'
import type { App } from '../app/context.ts'
import type { Editor } from '../form/editor.ts'
import { localizedError } from '../session/session.ts'
import { texts } from '../texts.ts'
import { labelOf, valueText, words } from '../form/words.ts'

/** A kept run, A, beside the one that the form changes, B. */
export interface Comparison {
  readonly scenario: Accessor<Scenario | undefined>
  /** `undefined` until A has run. */
  readonly measured: Accessor<Measurement | undefined>
  /** Keeps the current run as A. With a lab, B becomes the same experiment in that lab. */
  keep(lab?: string): Promise<void>
  swap(): Promise<void>
  end(): void
}

export function createComparison({ model, view }: App, editor: Editor): Comparison {
  const link = createMemo(() => view.study().versus)
  const [measured, setMeasured] = createSignal<Measurement>()
  const end = (): void => view.setStudy({ versus: undefined })
  const scenario = createMemo(() => decoded(link()))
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
  const replace = async (open: (current: Scenario) => Promise<boolean>): Promise<void> => {
    await editor.settled()
    const header = model.run()?.header
    if (header !== undefined && (await open(header.scenario)))
      view.setStudy({ versus: header.link })
  }
  return {
    scenario,
    measured,
    keep: (lab) => replace(async (current) => lab === undefined || model.openNew(lab, current)),
    swap: () =>
      replace((current) => model.open(scenario() ?? current, undefined, model.player.moment.at)),
    end,
  }
}

/** The session validates it. */
function decoded(link: string | undefined): Scenario | undefined {
  try {
    const data = link === undefined ? undefined : decodeLink(link)
    return typeof data === 'object' && data !== null && 'lab' in data
      ? (data as Scenario)
      : undefined
  } catch {
    return undefined
  }
}

interface Side {
  readonly scenario: Scenario
  readonly settings: readonly Setting[]
}

/** Every way in which two experiments differ, apart from their labs, so that no comparison is unfair unnoticed. */
export function differencesOf(a: Side, b: Side): readonly string[] {
  const isSameLab = a.scenario.lab === b.scenario.lab
  const byName = ({ settings }: Side): Map<string, Setting> =>
    new Map(settings.flatMap((one) => (one.section === 'faults' ? [] : [[one.name, one]])))
  const [ofA, ofB] = [byName(a), byName(b)]
  const settings = [...new Map([...ofA, ...ofB]).values()].flatMap((setting) => {
    const [one, other] = [ofA.get(setting.name), ofB.get(setting.name)]
    // The protocols of two labs have different settings by nature.
    const isShared = one !== undefined && other !== undefined && setting.section !== 'more'
    const isOwn = !isSameLab && !isShared && !setting.name.includes('.')
    if (isOwn || one?.value === other?.value) return []
    const label = labelOf(setting, other === undefined ? a.scenario : b.scenario)
    const [from, to] = [one, other].map((side) => (side ? valueText(side, side.value) : '–'))
    return [`${label} ${from} → ${to}`]
  })
  const parts = (['faults', 'flaws', 'sites', 'work', 'hand'] as const).filter((part) => {
    const [one, other] = [a, b].map(({ scenario }) =>
      canonical(part === 'work' ? (scenario.work.script ?? []) : (scenario[part] ?? [])),
    )
    return one !== other
  })
  return [...settings, ...parts.map((part) => words.compare.parts[part])]
}
