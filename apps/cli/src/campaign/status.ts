import type { CampaignCard } from '@lockstep/playground/server'
import type { Verdict } from '@lockstep/process'
import { counted } from '@lockstep/process/internal'
import { decodeLink, swarmVerdict } from '@lockstep/sim'
import { faultRows } from '../fault-rows.ts'
import { pageUrl } from '../page-url.ts'
import { labelled, printJson, printTable } from '../terminal/output.ts'
import type { Campaign } from './records.ts'
import type { Results } from './results.ts'

/** A coordinator saves every second. After this time it is probably dead. */
const silentAfterMs = 60_000
const cardsMax = 20

/** The verdict on the runs so far. */
function verdictOn({ failures, report }: Campaign): Verdict['is'] {
  if (failures.length > 0) return 'violated'
  return swarmVerdict(report).is
}

/**
 * Whether a campaign found what it should. A checker gives up on a few of very many runs, so up to one run in
 * a hundred may be `unknown`.
 */
export function isAsExpected(
  { failures, report }: Pick<Campaign, 'failures' | 'report'>,
  flaws: readonly string[],
): boolean {
  if (flaws.length > 0) return failures.length > 0
  return (
    failures.length === 0 && report.runs > 0 && (report.unknown?.runs ?? 0) * 100 <= report.runs
  )
}

function cardOf({
  name,
  plan,
  state,
  savedAt,
  elapsedMs,
  report,
  failures,
}: Campaign): CampaignCard {
  return {
    name,
    lab: plan.lab,
    flaws: plan.flaws,
    state: state === 'running' && Date.now() - savedAt > silentAfterMs ? 'silent' : state,
    runs: report.runs,
    runsPlanned: plan.runs,
    runsUnknown: report.unknown?.runs ?? 0,
    runsPerSecond: Math.round((10_000 * report.runs) / Math.max(1, elapsedMs)) / 10,
    marks: Object.entries(report.marks)
      .map(([mark, count]) => ({ mark, count }))
      .sort((a, b) => a.count - b.count),
    failures,
  }
}

/** The newest campaigns, for the page. A damaged one is left out; `campaign status` says what is wrong with it. */
export async function campaignCards(results: Results): Promise<readonly CampaignCard[]> {
  const loaded = await Promise.allSettled((await results.names()).map((name) => results.load(name)))
  return loaded
    .flatMap((one) => (one.status === 'fulfilled' ? (one.value ?? []) : []))
    .sort((a, b) => b.savedAt - a.savedAt)
    .slice(0, cardsMax)
    .sort((a, b) => a.name.localeCompare(b.name))
    .map(cardOf)
}

export function printStatus(campaign: Campaign, { json }: { readonly json?: boolean }): void {
  const card = cardOf(campaign)
  const { steps, operations, faults, unknown } = campaign.report
  const verdict = verdictOn(campaign)
  if (json === true) {
    const failures = card.failures.map((one) => ({ ...one, scenario: decodeLink(one.link) }))
    const seconds = campaign.elapsedMs / 1000
    printJson({ ...card, verdict, steps, operations, seconds, faults, failures })
    return
  }
  const rows = [
    ['Campaign', `${card.name}: ${[card.lab, ...card.flaws].join(', flaw ')}`],
    ['State', card.state],
    ['Verdict', verdict],
    ['Runs', `${card.runs} of ${card.runsPlanned}, ${steps} steps, ${operations} operations`],
    ...(unknown === undefined
      ? []
      : [['Unknown', `${counted(unknown.runs, 'run')}: ${unknown.text}`]]),
    ['Speed', `${card.runsPerSecond} runs per second`],
    ...faultRows(campaign.report),
    ...labelled(
      'Marks',
      card.marks.map(({ mark, count }) => `${mark}: ${count || 'never'}`),
    ),
    ...card.failures.flatMap(({ by, cause, count, firstSeed, text, link, isShrunk }) => [
      ['Failure', `${by}: ${cause}`],
      ['', `${counted(count, 'run')}, first at seed ${firstSeed}${isShrunk ? '' : ', not shrunk'}`],
      ['', text],
      ['', pageUrl(link)],
    ]),
  ]
  printTable(rows)
}
