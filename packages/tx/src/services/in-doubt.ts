import { type Milliseconds, systemClock } from '@lockstep/process'
import { parsePart } from '../core/part-name.ts'
import type { Resource } from '../core/resource.ts'
import { prefixOf } from '../core/transaction-id.ts'
import { TxError } from '../core/tx-error.ts'
import { ServiceResource } from './service-resource.ts'

/** A prepared part that waits for its decision. */
export interface PartInDoubt {
  readonly coordinator: string
  readonly transaction: string
  /** The service that has prepared it, unless the coordinator's own process has. */
  readonly service?: string
  /** Missing for a coordinator's own part in MariaDB's XA or PostgreSQL's AT, which note no time. */
  readonly ageMs?: Milliseconds
}

/** What waits in a resource. */
export interface Doubts {
  readonly parts: readonly PartInDoubt[]
  /** The resources behind a service that did not answer, each with the reason. They may hold more parts. */
  readonly silent: readonly string[]
}

/**
 * Lists what waits in a database, or in a service and behind it. It changes nothing.
 *
 * @throws {TxError} `invalid-option` for a service without a coordinator: it answers only for those that the
 *   secret is for.
 */
export async function partsInDoubt(resource: Resource, coordinator?: string): Promise<Doubts> {
  if (resource instanceof ServiceResource) {
    if (coordinator === undefined)
      throw new TxError(
        'invalid-option',
        `'${resource.name}' lists parts only for a named coordinator`,
      )
    const { parts, silent } = await resource.inDoubt(coordinator)
    return { parts: parts.map((id) => partOf(id, undefined)), silent }
  }
  const prefix = coordinator === undefined ? 'lockstep/' : prefixOf(coordinator)
  const ids = await resource.prepared(prefix)
  const ages = await resource.ages?.(prefix)
  return { parts: ids.map((id) => partOf(id, ages?.get(id))), silent: [] }
}

function partOf(id: string, notedMs: Milliseconds | undefined): PartInDoubt {
  const end = id.lastIndexOf('/')
  const name = parsePart(id.slice(end + 1))
  const ageMs = notedMs ?? (name && systemClock.wall() - name.begunAt)
  return {
    coordinator: id.split('/')[1] ?? '',
    transaction: id.slice(0, end),
    ...(name && { service: name.service }),
    ...(ageMs !== undefined && { ageMs: Math.max(0, ageMs) }),
  }
}
