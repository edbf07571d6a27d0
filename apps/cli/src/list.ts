import type { Command } from 'commander'
import { labs, tracedAreas } from '@lockstep/playground/areas'
import { experimentCards, wordsIn } from '@lockstep/playground/experiments'
import { withDeprecatedFields } from './deprecated.ts'
import { document, say, table } from './terminal/output.ts'

export function addList(program: Command): void {
  program
    .command('list')
    .description('Lists the labs with their flaws, and the experiments.')
    .option('--json', 'print one JSON document')
    .addHelpText('after', '\nExample:\n  lockstep list --json')
    .action(list)
}

function list({ json = false }: { readonly json?: boolean }): void {
  if (json) document(catalogue())
  else for (const line of lines()) say(line)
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
