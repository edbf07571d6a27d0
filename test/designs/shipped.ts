/** The tables of named designs that the page ships. */
import { join } from 'node:path'
import { labs } from '@lockstep/playground/areas'
import { type DesignPlan, type Lab, planDesigns, shortScenario } from '@lockstep/sim'
import { designSetting, openingScenario } from '@lockstep/sim/internal'

export const labsWithTable: readonly Lab[] = labs.filter(({ form }) => form?.designs !== undefined)

export function tableFile({ name }: Lab): string {
  const folder = '../../apps/playground/src/page/lab/design/shipped'
  return join(import.meta.dirname, folder, `${name}.json`)
}

/** The table that the page asks for, until the user changes a setting. */
export function defaultPlan(lab: Lab): DesignPlan {
  const scenario = shortScenario(lab, openingScenario(lab))
  return planDesigns(lab, { scenario, parts: [designSetting] })
}
