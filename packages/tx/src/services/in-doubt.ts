import { type Milliseconds, systemClock } from '@lockstep/process'
import { parseBranchName } from '../core/branch-name.ts'
import type { Resource } from '../core/resource.ts'
import { coordinatorOf, prefixOf } from '../core/transaction-id.ts'
import { TxError } from '../core/tx-error.ts'
import { ServiceResource } from './service-resource.ts'

/** An in-doubt branch: it is prepared, and waits for its decision. */
export interface PartInDoubt {
  readonly coordinator: string
  readonly transaction: string
  /** The service that has prepared it, unless the coordinator's own process has. */
  readonly service?: string
  /** Missing for a coordinator's own branch in MariaDB's XA or PostgreSQL's AT, which record no time. */
  readonly ageMs?: Milliseconds
}

/** The in-doubt branches of a resource. */
export interface Doubts {
  readonly parts: readonly PartInDoubt[]
  /** The resources behind a service that did not respond, each with the reason. They may hold more branches. */
  readonly silent: readonly string[]
}

/**
 * Lists the in-doubt branches of a database, or of a service and those downstream. It changes nothing.
 *
 * @throws {TxError} `invalid-option` for a service without a coordinator: it lists only the coordinators that
 * the secret is valid for.
 */
export async function partsInDoubt(resource: Resource, coordinator?: string): Promise<Doubts> {
  if (resource instanceof ServiceResource) {
    if (coordinator === undefined)
      throw new TxError(
        'invalid-option',
        `'${resource.name}' lists branches only for a named coordinator`,
      )
    const { parts: branches, silent: unreachable } = await resource.inDoubt(coordinator)
    return { parts: branches.map((id) => branchOf(id, undefined)), silent: unreachable }
  }
  const prefix = coordinator === undefined ? 'lockstep/' : prefixOf(coordinator)
  const ids = await resource.prepared(prefix)
  const ages = await resource.ages?.(prefix)
  return { parts: ids.map((id) => branchOf(id, ages?.get(id))), silent: [] }
}

function branchOf(id: string, recordedMs: Milliseconds | undefined): PartInDoubt {
  const end = id.lastIndexOf('/')
  const name = parseBranchName(id.slice(end + 1))
  const ageMs = recordedMs ?? (name && systemClock.wall() - name.begunAt)
  return {
    coordinator: coordinatorOf(id),
    transaction: id.slice(0, end),
    ...(name && { service: name.service }),
    ...(ageMs !== undefined && { ageMs: Math.max(0, ageMs) }),
  }
}
