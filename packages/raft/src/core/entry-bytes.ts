import type { Command } from './command.ts'
import { membersOf } from './configuration.ts'
import type { Format } from './format.ts'

/** The bytes of an entry without its command, and of a session without its operation. */
const headBytes = 32

/** About how many bytes the entry of a command takes on the wire. */
export function bytesOf(command: Command, format: Format): number {
  if (command.type === 'operate') return operationBytes(command.op, format)
  if (command.type === 'limits') return headBytes * (1 + Object.keys(command.limits).length)
  if (command.type !== 'configure') return headBytes
  return headBytes * (1 + membersOf(command.configuration).length)
}

/** About how many bytes the entry of an operation takes on the wire. */
export function operationBytes(op: unknown, format: Format): number {
  return 2 * headBytes + format.commandBytes(op)
}
