/** Carries out the orders of coordinators. A service keeps no state for this, so any replica can. */
import type { InterruptibleClock, Milliseconds } from '@lockstep/process'
import { messageOf, withDeadline } from '@lockstep/process/async'
import { parsePart } from '../core/part-name.ts'
import type { BranchEnd, BranchKey, Resource } from '../core/resource.ts'
import { branchText, parseBranch, prefixOf } from '../core/transaction-id.ts'
import { TxError } from '../core/tx-error.ts'
import type { ServiceRules } from './rules.ts'
import { hasHopsLeft, passedOn, type Scan, Scans } from './scans.ts'
import { ServiceResource } from './service-resource.ts'
import { type End, type Ending, itemsMax, type Listed, pageMax, reasonMax } from './wire.ts'

/** What the orders of one service work with. */
export interface OrdersOptions {
  readonly name: string
  readonly resources: ReadonlyMap<string, Resource>
  readonly clock: InterruptibleClock
  readonly rules: ServiceRules
  readonly failed: (resource: string, error: unknown) => void
}

export class Orders {
  readonly #options: OrdersOptions
  /** What the resources are working on, by task. */
  readonly #inFlight = new Map<string, Promise<unknown>>()
  readonly #scans: Scans

  constructor(options: OrdersOptions) {
    this.#options = options
    this.#scans = new Scans(options.clock)
  }

  /** Ends the named parts, and no others. Those of one resource end in turn, and a rollback begins with the latest. */
  async end({ tx, decision, parts }: Ending, ms: Milliseconds): Promise<End> {
    const byResource = new Map<string, BranchKey[]>()
    for (const [name, evidence] of decision === 'commit' ? parts : parts.toReversed()) {
      const part = parsePart(name)
      if (part?.service !== this.#options.name)
        return { failed: `${name} is not a part of this service` }
      const keys = byResource.get(part.resource) ?? []
      const text = typeof evidence === 'string' ? evidence : JSON.stringify(evidence)
      byResource.set(part.resource, [...keys, { id: branchText(tx, name), evidence: text }])
    }
    const ends = Array.from(byResource, ([name, keys]) =>
      this.#ask(name, ms, (resource) => this.#finish(resource, keys, decision)),
    )
    return together(await Promise.all(ends))
  }

  /** The prepared branches of a coordinator, here and further on. */
  list(coordinator: string, after: string, scan: Scan): Promise<Listed> {
    return this.#scans.once(coordinator, scan, { parts: [], silent: [] }, () =>
      this.#list(coordinator, after, scan),
    )
  }

  /** Rolls back whatever a transaction has left here and further on. */
  sweep(tx: string, scan: Scan): Promise<End> {
    return this.#scans.once<End>(tx, scan, 'rolled-back', () => this.#sweep(tx, scan))
  }

  /** A resource that does not answer must not hide the others, or one dead service would stop all recovery. */
  async #list(coordinator: string, after: string, scan: Scan): Promise<Listed> {
    const further = passedOn(scan, this.#options.name)
    const answers = await this.#askAll(further, scan.ms, async (resource, name) =>
      resource instanceof ServiceResource
        ? await resource.list(coordinator, after, further)
        : { parts: await this.#ownIn(resource, name, prefixOf(coordinator)), silent: [] },
    )
    const parts = new Set(answers.flatMap((one) => ('failed' in one ? [] : one.parts)))
    const silent = new Set(answers.flatMap((one) => ('failed' in one ? [one.failed] : one.silent)))
    const page = [...parts].filter((part) => part > after).sort()
    return { parts: page.slice(0, pageMax), silent: [...silent].slice(0, itemsMax) }
  }

  async #sweep(tx: string, scan: Scan): Promise<End> {
    const further = passedOn(scan, this.#options.name)
    const ends = await this.#askAll(further, scan.ms, async (resource, name) => {
      if (resource instanceof ServiceResource) return await resource.sweep(tx, further)
      // The names of one resource differ first in their time.
      const latestFirst = (await this.#ownIn(resource, name, `${tx}/`)).toSorted().toReversed()
      const keys = latestFirst.map((id) => ({ id, evidence: '' }))
      return await this.#finish(resource, keys, 'rollback')
    })
    return ends.find(isUnfinished) ?? 'rolled-back'
  }

  async #finish(
    resource: Resource,
    keys: readonly BranchKey[],
    decision: Ending['decision'],
  ): Promise<End> {
    const ends: BranchEnd[] = []
    for (const key of keys)
      ends.push(await this.#shared(`${decision} ${key.id}`, () => resource.finish(key, decision)))
    return together(ends)
  }

  /**
   * A repeated order waits for the work of the one before. Else they would pile up:
   *
   * 1. A confirm waits for a row that a prepared part has locked. Its order times out, and comes again.
   * 2. Each repetition takes one more connection, until the pool has none left.
   * 3. The decision for the prepared part finds no connection.
   */
  #shared<Value>(task: string, work: () => Promise<Value>): Promise<Value> {
    const running = this.#inFlight.get(task) ?? work().finally(() => this.#inFlight.delete(task))
    this.#inFlight.set(task, running)
    return running as Promise<Value>
  }

  /** Other services, and other resources of this one, may have parts in the same database. */
  async #ownIn(resource: Resource, name: string, prefix: string): Promise<readonly string[]> {
    const { name: service, resources } = this.#options
    const found = await this.#shared(`list ${name} ${prefix}`, () => resource.prepared(prefix))
    return found.filter((id) => {
      const part = parsePart(parseBranch(id)?.resource ?? '')
      return part?.service === service && (part.resource === name || !resources.has(part.resource))
    })
  }

  #askAll<Answer>(
    scan: Scan,
    ms: Milliseconds,
    ask: (resource: Resource, name: string) => Promise<Answer>,
  ): Promise<readonly (Answer | { readonly failed: string })[]> {
    const { resources, rules } = this.#options
    const asked = [...resources].filter(
      ([, one]) =>
        !(one instanceof ServiceResource) ||
        (hasHopsLeft(scan) && rules.passesOn(one.name, scan.via)),
    )
    return Promise.all(asked.map(([name]) => this.#ask(name, ms, (one) => ask(one, name))))
  }

  async #ask<Answer>(
    name: string,
    timeoutMs: Milliseconds,
    ask: (resource: Resource) => Promise<Answer>,
  ): Promise<Answer | { readonly failed: string }> {
    const { name: service, resources, clock, failed } = this.#options
    const late = (): TxError => new TxError('outcome-unknown', `no answer within ${timeoutMs} ms`)
    try {
      const resource = resources.get(name)
      if (resource === undefined)
        throw new TxError('invalid-option', 'a prepared part needs this resource: add it again')
      return await withDeadline(ask(resource), { timeoutMs, clock, late, background: true })
    } catch (error) {
      failed(name, error)
      return failure(`${service}.${name}: ${messageOf(error)}`)
    }
  }
}

/** A reason that fits into an answer. */
export function failure(reason: string): { readonly failed: string } {
  return { failed: reason.replace(/[^ -~]|["\\]/g, "'").slice(0, reasonMax) }
}

function isUnfinished(end: End): boolean {
  return typeof end !== 'string' || end === 'open'
}

/** Parts that ended in different ways are `unknown`, which the coordinator reports as damage. */
function together(ends: readonly End[]): End {
  const [first = 'unknown'] = ends
  const unfinished = ends.includes('open') ? 'open' : ends.find(isUnfinished)
  return unfinished ?? (ends.every((end) => end === first) ? first : 'unknown')
}
