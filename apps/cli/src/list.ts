import type { Command } from 'commander'
import { labs, tracedAreas } from '@lockstep/playground/areas'
import { experimentCards, wordsIn } from '@lockstep/playground/experiments'
import { LessonSearch } from '@lockstep/playground/search'
import { withDeprecatedFields } from './deprecated.ts'
import { printDiagnostic, printJson, printLine, printTable, table } from './terminal/output.ts'

export function addList(program: Command): void {
  program
    .command('list')
    .description(
      'Lists the labs with their flaws, and the experiments. With a term, searches the lessons.',
    )
    .argument('[term...]', 'a topic in English or Chinese; the exit code is 1 if no lesson has it')
    .option('--json', 'print one JSON document')
    .addHelpText('after', '\nExamples:\n  lockstep list --json\n  lockstep list two-phase commit')
    .action(list)
}

const hitsMax = 10

function list(term: readonly string[], { json = false }: { readonly json?: boolean }): void {
  if (term.length > 0) search(term.join(' '), json)
  else if (json) printJson(catalogue())
  else for (const line of lines()) printLine(line)
}

/** Prints the best lessons for a term, in Chinese if the term is. Steps count from 1, as on the page. */
function search(term: string, isJson: boolean): void {
  const words = wordsIn(/\p{Script=Han}/u.test(term) ? 'zh' : 'en', labs, tracedAreas).experiments
  const lessons = new LessonSearch([...labs, ...tracedAreas])
    .find(term)
    .slice(0, hitsMax)
    .map(({ experiment: id, step }) => ({ id, step: step + 1, title: words[id]?.title ?? id }))
  if (lessons.length === 0) process.exitCode = 1
  if (isJson) printJson({ lessons })
  else if (lessons.length === 0)
    printDiagnostic(`No lesson mentions '${term}'. 'lockstep list' shows all of them.`)
  else printTable(lessons.map(({ id, step, title }) => [id, `step ${step}`, title]))
}

function catalogue(): unknown {
  const words = wordsIn('en', labs, tracedAreas).experiments
  return {
    labs: labs.map(({ name, title, flaws, marks, views }) => ({
      name,
      title,
      flaws,
      marks,
      operations: views.console.examples,
    })),
    areas: tracedAreas.map(({ name, title }) => ({ name, title })),
    experiments: experimentCards(labs, tracedAreas).map((card) =>
      withDeprecatedFields({
        id: card.id,
        ...(card.kind === 'simulated'
          ? { lab: card.area }
          : { area: card.area, group: card.group }),
        title: words[card.id]?.title,
        summary: words[card.id]?.summary,
        steps: card.steps.map(({ id }) => words[card.id]?.steps[id]?.text),
        minutes: card.minutes,
        expect: card.expect,
      }),
    ),
  }
}

function lines(): string[] {
  return [...simulated(), ...traced()]
}

function traced(): string[] {
  return tracedAreas.flatMap(({ name, title, experiments, words }) => [
    '',
    `${title} (traced area ${name})`,
    '',
    '  Experiments, for: lockstep run <experiment>',
    ...indented(
      experiments.map((experiment) => [
        experiment.id,
        words.en.experiments[experiment.id]?.title ?? '',
        experiment.group,
      ]),
    ),
  ])
}

function simulated(): string[] {
  return labs.flatMap((lab) => [
    `${lab.title} (lab ${lab.name})`,
    '',
    '  Experiments, for: lockstep run <experiment>',
    ...indented(
      lab.experiments.map(({ id, expect }) => [
        id,
        lab.words.en.experiments[id]?.title ?? id,
        `must be: ${expect.is}`,
      ]),
    ),
    '',
    '  Flaws, for: lockstep swarm <lab> --flaw <name>',
    ...indented(lab.flaws.map(({ name, text }) => [name, text])),
  ])
}

function indented(rows: readonly (readonly string[])[]): string[] {
  return table(rows).map((line) => `    ${line}`)
}
