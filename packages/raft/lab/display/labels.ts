import type { Label } from '@lockstep/sim'
import type { Command } from '#library/core/command'
import type { ClientMessage } from '#library/core/messages'
import type { Watch } from '#library/store/messages'
import type { PutStep, StoreOp } from '#library/store/operation'
import type { StoreCommand } from '#library/store/puts'

/** An operation as the console spells it. Those with many arguments go by their names. */
function operationLabel(op: StoreCommand): string {
  if (op.type === 'put') return `put ${op.key} = ${op.value}`
  return op.type === 'get' || op.type === 'delete' ? `${op.type} ${op.key}` : op.type
}

/** The command of an entry, short enough for a cell of the log: `x=2`. */
export function commandLabel(command: Command<StoreCommand>): Label {
  if (command.type === 'configure') {
    return { say: command.configuration.outgoing.length > 0 ? 'entry-joint' : 'entry-members' }
  }
  if (command.type !== 'operate') return { say: `entry-${command.type}` }
  return entryLabel(command.op)
}

/** An operation as a cell of the log shows it. */
export function entryLabel(op: StoreCommand): string {
  if (op.type === 'puts') return op.puts.map(({ key, value }) => `${key}=${value}`).join(' ')
  const put = op.type === 'put' ? op : plainPutIn(op)
  return put === undefined ? operationLabel(op) : `${put.key}=${put.value}`
}

/** The put of an etcd client is a transaction of one step, because it returns its revision. */
function plainPutIn(op: StoreOp): PutStep | undefined {
  if (op.type !== 'txn' || op.compare.length > 0 || op.success.length !== 1) return undefined
  const [step] = op.success
  return step?.type === 'put' && step.value !== undefined && step.lease === undefined
    ? step
    : undefined
}

const requests = {
  OpenSession: 'open-session',
  Watch: 'watch',
  ChangeMembership: 'change-members',
  TransferLeadership: 'transfer-leadership',
  Members: 'list-members',
  ForgetLeader: 'forget-leader',
} as const

export function isRequest(message: { readonly type: string }): message is ClientMessage | Watch {
  const { type } = message
  return type === 'ClientRequest' || type === 'ClientRead' || Object.hasOwn(requests, type)
}

export function requestLabel(request: ClientMessage | Watch): Label {
  if (request.type !== 'ClientRequest' && request.type !== 'ClientRead')
    return { say: requests[request.type] }
  // A malformed request may have no operation.
  const op = request.op as StoreCommand | undefined
  return typeof op?.type === 'string' ? operationLabel(op) : { say: 'why-malformed' }
}
