import type { Command } from 'commander'
import { addCheck } from './check.ts'
import { epoch } from './epoch.ts'
import { layout } from './layout.ts'
import { addKinds } from './make.ts'
import { parse } from './parse.ts'
import { addServe } from './serve.ts'

export function addId(program: Command): void {
  const id = program
    .command('id')
    .description('Generates, serves and decodes unique ids, and checks them for duplicates.')
    .argument('[kind]', 'the kind of id to generate, or check or serve')
    .option('--parse <id>', 'decode this id: its kind, timestamp and fields')
    .option(
      '--epoch <ms>',
      'the epoch of a Snowflake id that is parsed, in milliseconds of Unix time',
      epoch,
    )
    .option(
      '--layout <bits>',
      'the bits of time, worker and sequence of a Snowflake id that is parsed; 41,10,12 if not given',
      layout,
    )
    .option('--json', 'print one JSON document')
    .addHelpText(
      'after',
      "\nExample:\n  lockstep id snowflake -n 3 --worker 7\n  lockstep id --parse 1541815603606036480\n  lockstep id --parse 489872000356352 --layout 41,2,5,3\n  lockstep id check -n 10000000 --processes 4\n\n'lockstep id snowflake --help' and so on explain each kind.",
    )
    .action(parse)
  for (const add of [addKinds, addCheck, addServe]) add(id)
}
