import { html, type Markup, warnOfMisspelling } from '@lockstep/process/internal'
import { oneLine } from '../proxy/text.ts'
import type { RaceResult } from '../result.ts'
import { type Line, type RaceReportOptions, type Report, reportOf, type Section } from './report.ts'
import type { Fold, Row, StepRow } from './rows.ts'
import { actorColours, style } from './style.ts'
import { actorName } from '../actor-name.ts'

/** How every page begins, by which the command knows a file that it may replace. */
export const pageStart = '<!doctype html>\n<!-- Written by lockstep race. -->\n'

/** Writes the report of a search as one HTML page, which has no scripts and loads nothing. */
export function raceReportPage(result: RaceResult, options: RaceReportOptions = {}): string {
  warnOfMisspelling(options, ['language', 'width', 'subject', 'replayCommand', 'lessonUrl'])
  const report = reportOf(result, options)
  const { words, title, lead, summary, origin, rows, sections } = report
  const subject = oneLine(options.subject ?? '')
  const page = html`<html lang="${words.tag}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${title}</title>
<style>${style}</style>
<header><b>Lockstep</b> <span>${subject}</span></header>
<main>
<h1 class="${result.verdict}">${title}</h1>
${lead && html`<p class="lead">${lead}</p>`}
<div class="sections summary">${summary.map(section)}</div>
${origin && html`<h2 class="steps">${words.headings.steps}</h2><p class="quiet">${origin}</p>`}
${rows.length > 0 ? schedule(report) : ''}
<div class="sections">${sections.map(section)}</div>
</main>
</html>
`
  return pageStart + page.html
}

function section({ heading, lines }: Section): Markup {
  return html`<section><h2>${heading}</h2><ul>${lines.map(item)}</ul></section>\n`
}

function item({ text, url, command, notes = [] }: Line): Markup {
  if (url !== undefined) return html`<li><a href="${url}">${text}</a></li>`
  const below = notes.map((note) => html`<p class="note">${note}</p>`)
  return html`<li>${text}${below}${command === undefined ? '' : html` <code>${command}</code>`}</li>`
}

function schedule({ columns, rows, words: { legend } }: Report): Markup {
  const heads = columns.map(
    ({ name, label }, actor) => html`<div style="${placed(actor)}"><b>${name}</b> ${label}</div>`,
  )
  return html`<div class="schedule" style="--actors:${columns.length}">
<div class="row head">${heads}</div>
${rows.map((row) => (row.type === 'fold' ? fold(row) : step(row)))}</div>
<p class="legend quiet"><span><i class="marked"></i>${legend.marked}</span>
<span><i class="transaction"></i>${legend.transaction}</span>
<span><i class="wait"></i>${legend.wait}</span></p>`
}

function fold(row: Fold): Markup {
  return html`<details><summary class="row"><span class="number">${row.numbers}</span>${bars(row)}
<span class="cell fold" style="${placed(row.actor)}"><b>${actorName(row.actor)}</b><span>${row.text}</span></span></summary>
${row.rows.map(step)}</details>\n`
}

function step(row: StepRow): Markup {
  const { number, actor, type, text, reply, serial, source, isMarked } = row
  return html`<div class="row" id="step-${number}"><span class="number">${number}</span>${bars(row)}
<div class="cell ${type}${isMarked ? ' marked' : ''}" style="${placed(actor)}"><b>${actorName(actor)}</b>
<span class="text">${text}</span>${reply && html`<span class="reply">${reply}</span>`}
${serial && html`<span class="serial">${serial}</span>`}${source.map((line) => html`<span class="source">${line}</span>`)}</div></div>\n`
}

function bars({ spans }: Row): readonly Markup[] {
  return spans.flatMap((span, actor) =>
    span === undefined ? [] : [html`<i class="${span}" style="${placed(actor)}"></i>`],
  )
}

function placed(actor: number): string {
  return `--actor:${actor};--own:var(--actor-${actor % actorColours})`
}
