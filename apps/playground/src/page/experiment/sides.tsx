/** The one or two experiments on the screen, and how they differ. */
import type { Scenario, Setting } from '@lockstep/sim'
import { For, type JSX, Show } from 'solid-js'
import { canonical } from '../app/canonical.ts'
import { useApp } from '../app/context.ts'
import type { Model } from '../app/model.ts'
import type { Editor } from '../form/editor.ts'
import { labelOf, noteOf, optionLabel, systemName, valueText, words } from '../form/words.ts'
import type { Comparison } from './comparison.ts'

export interface Side {
  /** A or B, with the system's name where the labs differ. Alone, the lab's name. */
  readonly title: string
  readonly scenario: Scenario
  readonly settings: readonly Setting[]
}

/** The current experiment, after the kept one if there is one. `undefined` while one of them is not known yet. */
export function sidesOf(
  model: Model,
  editor: Editor,
  comparison: Comparison,
): readonly Side[] | undefined {
  const [scenario, form] = [editor.scenario(), editor.form()]
  const [kept, measured] = [comparison.scenario(), comparison.measured()]
  if (scenario === undefined || form === undefined) return undefined
  const current = { scenario, settings: form.settings }
  if (kept === undefined) return [{ ...current, title: labName(model, scenario.lab) }]
  if (measured === undefined) return undefined
  const titled = (letter: string, side: Omit<Side, 'title'>): Side => ({
    ...side,
    title: kept.lab === scenario.lab ? letter : `${letter}: ${sideName(model, side)}`,
  })
  return [titled('A', { scenario: kept, settings: measured.settings }), titled('B', current)]
}

/** The lab, with the known system that it behaves like: 'Raft (etcd)'. */
function sideName(model: Model, { scenario, settings }: Omit<Side, 'title'>): string {
  const lab = labName(model, scenario.lab)
  const like = settings.find(({ name }) => name === 'like')
  if (like === undefined || like.value === 'lockstep') return lab
  const system = optionLabel(like, like.value)
  return system === lab ? lab : words.compare.like(lab, system)
}

export function labName(model: Model, name: string): string {
  const lab = model.catalogue()?.labs.find((one) => one.name === name)
  return lab === undefined ? name : systemName(lab)
}

/** Every way in which two experiments differ, so that no comparison is unfair unnoticed. */
export function Differences(props: { sides: readonly Side[] | undefined }): JSX.Element {
  const { model } = useApp()
  const lines = (): readonly string[] => {
    const [a, b] = props.sides ?? []
    if (a === undefined || b === undefined) return []
    const isOneLab = a.scenario.lab === b.scenario.lab
    const differences = [...differencesOf(a, b)].flatMap(([name, text]) =>
      isOneLab || name !== 'like' ? [text] : [],
    )
    const labs = isOneLab ? [] : [`${sideName(model, a)} → ${sideName(model, b)}`]
    const all = [...labs, ...differences]
    if (all.length === 0) return [words.compare.same]
    const own = (side: Side, rival: Side): string => {
      const settings = side.settings.filter(
        (setting) => isOwn(setting, side, rival) && isNotable(setting, side),
      )
      const texts = settings.map(
        (setting) => `${labelOf(setting, side.scenario)} ${valueText(setting, setting.value)}`,
      )
      const lab = model.catalogue()?.labs.find(({ name }) => name === side.scenario.lab)
      return `${words.compare.only(sideName(model, side), texts)} ${lab ? noteOf(lab) : ''}`
    }
    return [
      `${words.compare.differences} ${all.join('; ')}`,
      ...(isOneLab ? [] : [own(a, b), own(b, a)]),
    ]
  }
  return (
    <Show when={lines().length > 0}>
      <div class="differences" data-testid="differences">
        <For each={lines()}>{(line, index) => <p classList={{ meta: index() > 0 }}>{line}</p>}</For>
      </div>
    </Show>
  )
}

/** The differences in what both experiments have, by the name of the setting or of the scenario's part. */
export function differencesOf(a: Side, b: Side): ReadonlyMap<string, string> {
  const shared = (side: Side, rival: Side): Map<string, Setting> =>
    new Map(
      side.settings.flatMap((one) =>
        one.section === 'faults' || isOwn(one, side, rival) ? [] : [[one.name, one]],
      ),
    )
  const [ofA, ofB] = [shared(a, b), shared(b, a)]
  const settings = [...new Map([...ofA, ...ofB])].flatMap(([name, setting]) => {
    const [one, other] = [ofA.get(name), ofB.get(name)]
    const isShown = [one, other].some((side) => side !== undefined && side.isHidden !== true)
    if (one?.value === other?.value || !isShown) return []
    const label = labelOf(setting, other === undefined ? a.scenario : b.scenario)
    const [from, to] = [one, other].map((side) => (side ? valueText(side, side.value) : '–'))
    return [[name, `${label} ${from} → ${to}`] as const]
  })
  const parts = (['faults', 'flaws', 'sites', 'work', 'hand'] as const).filter((part) => {
    const [one, other] = [a, b].map(({ scenario }) =>
      canonical(part === 'work' ? (scenario.work.script ?? []) : (scenario[part] ?? [])),
    )
    return one !== other
  })
  return new Map([...settings, ...parts.map((part) => [part, words.compare.parts[part]] as const)])
}

/** Whether a setting belongs to one lab's protocol. Two labs may give the same name to rare settings that differ. */
function isOwn({ name, section }: Setting, side: Side, rival: Side): boolean {
  if (side.scenario.lab === rival.scenario.lab || name.includes('.')) return false
  return section === 'more' || !rival.settings.some((one) => one.name === name)
}

/** A lab's main settings, and the others that the scenario gives. */
function isNotable({ name, section, isHidden }: Setting, { scenario }: Side): boolean {
  return isHidden !== true && (section !== 'more' || name in (scenario.config ?? {}))
}
