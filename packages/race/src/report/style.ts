import { Markup } from '@lockstep/process/internal'

/** How many `--actor-N` colours there are. They follow Okabe and Ito's order, darkened for contrast on white. */
export const actorColours = 5

/** A row is a grid. On a wide page each actor has a bar and a column; on a narrow one the bars come first, and share a column. */
export const style: Markup = new Markup(`
:root { color-scheme: light dark; --ink: #1c2024; --quiet: #565e69; --line: #d9dde3; --paper: #fbfbf9; --card: #fff;
  --violated: #c0202b; --undecided: #8a5a00;
  --actor-0: #946200; --actor-1: #006aa6; --actor-2: #00755a; --actor-3: #a04579; --actor-4: #565e69 }
@media (prefers-color-scheme: dark) { :root { --ink: #e6e8eb; --quiet: #aab2bc; --line: #363c44; --paper: #15181c; --card: #1c2025;
  --violated: #ff8585; --undecided: #e8b44c;
  --actor-0: #e69f00; --actor-1: #56b4e9; --actor-2: #3cc9a0; --actor-3: #e09cc2; --actor-4: #aab2bc } }
* { box-sizing: border-box }
body { margin: 0; font: 14px/1.5 system-ui, sans-serif; color: var(--ink); background: var(--paper); overflow-wrap: anywhere }
header { padding: 10px 16px; border-bottom: 1px solid var(--line) } header span { margin-left: 10px; color: var(--quiet) }
main { max-width: 1400px; margin: auto; padding: 28px clamp(12px, 4vw, 60px) }
h1 { font-size: 22px; line-height: 1.3; margin: 0 0 6px } h2 { font-size: 14px; margin: 0 0 4px } p { margin: 2px 0 }
.violated { color: var(--violated) } .undecided { color: var(--undecided) } .lead { font-size: 16px } .quiet { color: var(--quiet) }
a { color: var(--actor-1) } code, .number, .statement .text, .response .text { font: 13px/1.6 ui-monospace, monospace }
.schedule { margin-top: 20px }
.row { display: grid; grid-template-columns: 52px repeat(var(--actors), 14px minmax(0, 1fr)) } .row > * { grid-row: 1 }
.head { position: sticky; top: 0; padding: 6px 0; margin-bottom: 8px; background: var(--paper); border-bottom: 1px solid var(--line) }
.head > div { color: var(--own); font-weight: bold } .head b { margin-right: 8px }
.head > div, .cell { grid-column: calc(3 + 2 * var(--actor)) }
.number { grid-column: 1; padding: 11px 12px 0 0; text-align: right; color: var(--quiet); white-space: nowrap; direction: rtl }
.row > i { grid-column: calc(2 + 2 * var(--actor)) }
i.transaction { border-left: 4px solid var(--own) } i.wait { border-left: 4px dotted var(--own) }
.cell { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 12px; margin: 4px 20px 4px 0; padding: 6px 12px;
  border: 1px solid transparent; border-radius: 5px }
.cell > b { position: absolute; clip-path: inset(50%); color: var(--own) }
.statement { border-color: var(--line); background: var(--card) } .event { border: 1px dashed var(--own) }
.text { max-height: 10em; overflow-y: auto; white-space: pre-wrap } .response { color: var(--own) }
.reply { margin-left: auto; text-align: right; color: var(--quiet); font-size: 13px }
.serial, .source { flex-basis: 100%; font-size: 13px } .serial { color: var(--quiet); text-align: right }
.source { margin-top: 4px; padding-top: 4px; border-top: 1px solid color-mix(in srgb, var(--own) 30%, transparent) }
.source + .source { margin: 0; padding: 0; border: 0; color: var(--quiet) } .marked .reply { color: var(--ink) }
.marked { border-color: var(--own); background: color-mix(in srgb, var(--own) 14%, var(--card)) } .marked .text { font-weight: bold; max-height: none }
summary { cursor: pointer; list-style: none } summary::-webkit-details-marker { display: none }
.fold { color: var(--quiet) } .fold span::after { content: ' ›' } [open] .fold span::after { content: ' ‹' }
.legend { display: flex; flex-wrap: wrap; gap: 0 20px; margin-top: 12px; font-size: 12px; --own: var(--quiet) }
.legend i { display: inline-block; height: 14px; margin-right: 6px; vertical-align: -3px }
.legend .marked { width: 20px; border: 1px solid var(--own); border-radius: 3px }
.sections { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 380px), 1fr)); gap: 16px; margin-top: 28px }
section { padding: 12px 14px; border: 1px solid var(--line); border-radius: 8px; background: var(--card) }
ul { margin: 0; padding: 0; list-style: none; color: var(--quiet) } li + li { margin-top: 4px }
.summary { margin-top: 14px } .summary ul { color: var(--ink); font-size: 15px } h2.steps { margin-top: 24px }
.note { margin: 4px 0; padding-left: 10px; border-left: 2px solid var(--line); font: 13px/1.6 ui-monospace, monospace }
code { display: block; color: var(--ink); user-select: all }
@media (max-width: 760px) {
  .row { grid-template-columns: 26px repeat(var(--actors), 7px) minmax(0, 1fr) } .head { display: block; position: static }
  .number { padding-right: 6px; font-size: 11px; line-height: 21px; white-space: normal; direction: ltr }
  .row > i { grid-column: calc(2 + var(--actor)) }
  .cell { grid-column: -2; position: relative; margin: 3px 0 3px calc(2px + 14px * var(--actor)); padding: 6px 8px 6px 26px }
  .cell > b { left: 8px; clip-path: none }
}
`)
