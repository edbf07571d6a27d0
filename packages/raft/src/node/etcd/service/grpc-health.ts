/** gRPC's health service. As in etcd, it has only the empty service name, and needs no leader. */
import type { Milliseconds } from '@lockstep/process'
import { StatusError } from '../wire/status.ts'
import { enums } from '../wire/table.ts'
import type { Member } from './member.ts'
import type { Waiting } from './service.ts'
import type { Unary } from './unary.ts'

interface HealthRequest {
  readonly service: string
}

const pollMs: Milliseconds = 250

export const check: Unary<HealthRequest> = async (member, { service }) => {
  if (service !== '') throw new StatusError('notFound', 'unknown service')
  return { status: statusOf(member, service) }
}

/** Sends the status, and then each change of it. */
export const watch: Waiting<HealthRequest> = async ({ member }, { service }, channel, wakeup) => {
  const timer = setInterval(() => wakeup.wake(), pollMs)
  for (let sent: number | undefined; !channel.hasEnded; await wakeup.wait()) {
    const status = statusOf(member, service)
    if (status !== sent) channel.send({ status })
    sent = status
  }
  clearInterval(timer)
}

function statusOf(member: Member, service: string): number | undefined {
  const own = member.hasCaughtUp ? 'SERVING' : 'NOT_SERVING'
  return enums['ServingStatus']?.indexOf(service === '' ? own : 'SERVICE_UNKNOWN')
}
