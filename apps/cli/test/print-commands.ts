/** Prints every command and flag of the published command line, one on each line. */
import type { Command } from 'commander'
import { program } from '../src/program.ts'

function linesOf(command: Command, parent: string): readonly string[] {
  const path = `${parent} ${command.name()}`
  const flags = command.options.flatMap(({ short, long }) =>
    [short, long].flatMap((flag) => flag ?? []),
  )
  // Only a checkout has the benches.
  const commands = command.commands.filter((one) => `${path} ${one.name()}` !== ' lockstep bench')
  return [
    ...[command.name(), ...command.aliases()].map((name) => `command${parent} ${name}`),
    ...flags.map((flag) => `flag${path} ${flag}`),
    ...commands.flatMap((one) => linesOf(one, path)),
  ]
}

console.log(linesOf(await program(undefined), '').join('\n'))
