import type { Section, Setting } from '@lockstep/sim'
import { designSetting } from '@lockstep/sim/internal'
import type { Editor } from './editor.ts'
import { labelOf, valueText, words } from './words.ts'

export type FormSection = keyof typeof words.sections

/** The settings that have a field in a section. */
export function settingsIn(editor: Editor, wanted: Section): readonly Setting[] {
  return (editor.form()?.settings ?? []).filter(
    ({ name, section, isPart, isHidden }) =>
      section === wanted &&
      isPart !== true &&
      isHidden !== true &&
      name !== 'like' &&
      !(name === designSetting && editor.form()?.design?.named.length),
  )
}

/** The one line that a folded section shows. */
export function foldedValue(editor: Editor, section: FormSection): string {
  const [scenario, form, { folded }] = [editor.scenario(), editor.form(), words]
  if (scenario === undefined || form === undefined) return ''
  const text = (name: string): string => {
    const setting = editor.setting(name)
    return setting === undefined ? '' : valueText(setting, setting.value)
  }
  if (section === 'faults') return form.faults.length > 0 ? String(form.faults.length) : folded.none
  if (section === 'sites') return words.list(Object.keys(scenario.sites ?? {})) || folded.oneSite
  if (section === 'network')
    return folded.network(
      text('net.delayMinMs'),
      editor.setting('net.loss')?.value ? text('net.loss') : undefined,
    )
  if (section === 'load') {
    const { load } = scenario
    if (load === undefined) return form.scripted > 0 ? folded.scripted(form.scripted) : folded.none
    return load.perSecond === undefined ? folded.clients(load.clients) : folded.rate(load.perSecond)
  }
  const numbers = settingsIn(editor, section).filter(({ value }) => typeof value === 'number')
  const first = section === 'more' ? [] : numbers.slice(0, 2)
  // A label may end with the original's name of the setting, for which the line has no room.
  const brief = (one: Setting): string => labelOf(one, scenario).replace(/\s*[(（].*/, '')
  return words.list(first.map((one) => `${brief(one)} ${text(one.name)}`))
}
