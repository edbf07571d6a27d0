import type { Command } from './command.ts'
import { membersOf } from './configuration.ts'
import type { Format } from './format.ts'

/** The overhead of an entry, and of a session, in bytes. */
const headBytes = 32

/** The approximate wire size of a command's entry. */
export function bytesOf(command: Command, format: Format): number {
  if (command.type === 'operate') return operationBytes(command.op, format)
  if (command.type === 'limits') return headBytes * (1 + Object.keys(command.limits).length)
  if (command.type !== 'configure') return headBytes
  return headBytes * (1 + membersOf(command.configuration).length)
}

/** The approximate wire size of an operation's entry. */
export function operationBytes(op: unknown, format: Format): number {
  return 2 * headBytes + format.commandBytes(op)
}
