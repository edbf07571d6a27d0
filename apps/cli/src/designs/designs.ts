import { loadLab } from '@lockstep/playground/load-lab'
import {
  type DesignPlanOptions,
  type Lab,
  planDesigns,
  type Scenario,
  settingsOf,
  shortScenario,
  withSettings,
} from '@lockstep/sim'
import {
  designLimits,
  designSetting,
  newExperiment,
  openingScenario,
  partsOf,
} from '@lockstep/sim/internal'
import type { Command } from 'commander'
import { printAdjustments } from '../adjustments.ts'
import { withRunner } from '../runner.ts'
import { adjusted, orUsageError, type ScenarioFlags } from '../scenario-options.ts'
import { workersOption } from '../swarm-options.ts'
import { integerBetween, repeated, seed } from '../terminal/arguments.ts'
import { checkCsvFile, writeCsv } from '../terminal/csv-file.ts'
import { printJson, printLine } from '../terminal/output.ts'
import { setOption } from '../terminal/set-option.ts'
import { UsageError } from '../terminal/usage.ts'
import { filledTable } from './fill.ts'
import { designLines, designRecords, designReport } from './report.ts'

interface DesignsOptions extends Pick<ScenarioFlags, 'seed' | 'flaw' | 'set'> {
  readonly parts?: string
  readonly seeds: number
  readonly workers: number
  readonly csv?: string
  readonly json?: boolean
}

const examples = `
Examples:
  lockstep designs shop
  lockstep designs shop --parts design
  lockstep designs shop --parts tx,log --set stock=conditional --seeds 20`

const noTable = 'There is no table for these options.'

export function addDesigns(program: Command): void {
  program
    .command('designs')
    .description("Runs a lab's designs under each of its failures, and shows which ones break.")
    .argument('<lab>', 'a lab with parts, such as shop, or a file such as ./my-lab.ts')
    .option(
      '--parts <names>',
      "the parts to combine, such as stock,lock, or 'all', or 'design' for the named designs; the default depends on the lab",
    )
    .addOption(setOption((text) => text))
    .option(
      '--flaw <name>',
      "break a rule on purpose (see 'lockstep list --flaws'); may be given more than once",
      repeated,
    )
    .option('--seed <number>', 'the first seed', seed)
    .option(
      '--seeds <number>',
      'the maximum number of runs of one design under one failure',
      integerBetween(1, designLimits.seeds),
      designLimits.usualSeeds,
    )
    .addOption(workersOption())
    .option('--csv <file>', 'write the table to a file, one row per design')
    .option('--json', 'print one JSON document, with a link for each cell')
    .addHelpText('after', examples)
    .action(designsCommand)
}

async function designsCommand(source: string, options: DesignsOptions): Promise<void> {
  const lab = await loadLab(source)
  const isNamed = options.parts === designSetting && lab.form?.designs !== undefined
  const chosen = isNamed ? chooseNamed(lab, options) : choose(lab, options)
  const plan = orUsageError(noTable, () => planDesigns(lab, chosen))
  if (options.csv !== undefined) await checkCsvFile(options.csv)
  const { workers } = options
  const table = await withRunner({ lab, source, workers }, (runner) => filledTable(plan, runner))
  if (options.json === true) printJson(designReport(table))
  else for (const line of designLines(lab, table)) printLine(line)
  if (options.csv !== undefined) await writeCsv(options.csv, designRecords(table))
}

/** A part that `--set` gives is fixed, so it is not among those that the lab compares by default. */
function choose(lab: Lab, options: DesignsOptions): DesignPlanOptions {
  const usual = orUsageError(noTable, () => planDesigns(lab))
  const short = shortScenario(lab, newExperiment(lab))
  const { scenario, adjustments } = adjusted({ lab, scenario: short }, options)
  const isSet = (name: string): boolean => Object.hasOwn(options.set ?? {}, name)
  const named = options.parts === 'all' ? undefined : options.parts?.split(',')
  const both = named?.find(isSet)
  if (both !== undefined)
    throw new UsageError(`--parts compares all values of ${both}, so --set cannot fix it.`)
  const offered = options.parts === 'all' ? partsOf(lab).map(({ name }) => name) : usual.parts
  const parts = named ?? offered.filter((name) => !isSet(name))
  printAdjustments(adjustments.filter((one) => !('setting' in one && parts.includes(one.setting))))
  return { scenario, parts, fixed: Object.keys(options.set ?? {}), seeds: options.seeds }
}

/** Without options it is the table that the page shows first. */
function chooseNamed(lab: Lab, options: DesignsOptions): DesignPlanOptions {
  const names = Object.keys(options.set ?? {})
  const parts = [designSetting, ...partsOf(lab).map(({ name }) => name)]
  const part = names.find((name) => parts.includes(name))
  if (part !== undefined)
    throw new UsageError(`The named designs choose every part, so --set cannot fix ${part}.`)
  const short = shortScenario(lab, openingScenario(lab))
  const { scenario } = adjusted({ lab, scenario: designWith(lab, short, names) }, options)
  return { scenario, parts: [designSetting], seeds: options.seeds }
}

/** A setting without effect is refused, so the TTL of a lock must be set in a design that has one. */
function designWith(lab: Lab, scenario: Scenario, settings: readonly string[]): Scenario {
  const hasAll = (one: Scenario): boolean => {
    const known = settingsOf(lab, one).map(({ name }) => name)
    return settings.every((name) => known.includes(name))
  }
  const designs = (lab.form?.designs ?? []).map(({ name }) =>
    withSettings(lab, scenario, { [designSetting]: name }),
  )
  return designs.find(hasAll) ?? scenario
}
