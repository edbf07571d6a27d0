/**
 * The name of the branch that one request prepares in one resource of a service:
 * `stock.db.mjn3a0k2-4fzyo82mvy`. It follows the name of the transaction and a slash.
 *
 * Each execution draws its own name. So a request that is repeated, or comes late, never touches the branch
 * that the coordinator knows.
 */
import type { Clock, Milliseconds } from '@lockstep/process'
import { randomId } from './jitter.ts'

export interface BranchName {
  readonly service: string
  readonly resource: string
  /** When the branch began, by the wall clock of its service. */
  readonly begunAt: Milliseconds
}

/** The maximum combined length of a service name and a resource name. XA allows 64 bytes for a branch name. */
export const namesMax = 42

const pattern = /^([\w-]+)\.([\w.-]+)\.([\da-z]{8,9})-[\da-z]{10}$/

export function drawBranchName(service: string, resource: string, clock: Clock): string {
  const time = Math.max(0, Math.floor(clock.wall())).toString(36)
  return `${service}.${resource}.${time.padStart(8, '0')}-${randomId(clock)}`
}

/** Returns `undefined` if no service has drawn this name. */
export function parseBranchName(name: string): BranchName | undefined {
  const [, service, resource, time = ''] = pattern.exec(name) ?? []
  if (service === undefined || resource === undefined) return undefined
  return { service, resource, begunAt: Number.parseInt(time, 36) }
}
