import type { Command } from 'commander'
import { repeated } from '../terminal/arguments.ts'
import { forget } from './forget.ts'
import { recover } from './recover.ts'
import { status } from './status.ts'

const database = [
  '--database <name=url>',
  'a database that takes part, with the name that the program gives it; at: or last: before the url says how; may be given more than once',
  repeated,
] as const
const name = ['--name <coordinator>', 'the name of the coordinator'] as const
const log = ['--log <place>', 'its decision log: a directory, or postgres://…'] as const
const json = ['--json', 'print one JSON document'] as const

/** Shows and ends transactions over several databases. */
export function addTx(program: Command): void {
  const tx = program
    .command('tx')
    .description('Shows transactions over several databases, and ends those that were left behind.')
    .addHelpText('after', '\nExample:\n  lockstep tx status --database east=postgres://app@db/east')
  tx.command('status')
    .description(
      'Lists everything that databases have promised and that waits for a decision. Reservations (TCC) and sagas are not listed.',
    )
    .requiredOption(...database)
    .option(...json)
    .addHelpText('after', '\nExample:\n  lockstep tx status --database east=postgres://app@db/east')
    .action(status)
  tx.command('recover')
    .description(
      'Ends what a coordinator left behind. The program with the coordinator must not run.',
    )
    .requiredOption(...name)
    .requiredOption(...log)
    .requiredOption(...database)
    .option(...json)
    .addHelpText(
      'after',
      '\nExample:\n  lockstep tx recover --name web-1 --log data/transactions --database east=postgres://app@db/east',
    )
    .action(recover)
  tx.command('forget')
    .description(
      'Forgets a damaged transaction, once a person has mended the data. The program with the coordinator must not run.',
    )
    .argument('<transaction>', 'its name, as recover prints it')
    .requiredOption(...name)
    .requiredOption(...log)
    .action(forget)
}
