/** Handles coordinators' phase-two and recovery requests. A service keeps no state for this, so any replica can. */
import type { InterruptibleClock, Milliseconds } from '@lockstep/process'
import { messageOf, withDeadline } from '@lockstep/process/async'
import type { Outages, Report } from '@lockstep/process/internal'
import { parseBranchName } from '../core/branch-name.ts'
import type { BranchEnd, BranchKey, Resource } from '../core/resource.ts'
import { formatBranchId, parseBranch, prefixOf, transactionOf } from '../core/transaction-id.ts'
import { TxError } from '../core/tx-error.ts'
import { FailingBranches } from './failing-branches.ts'
import type { ServiceRules } from './rules.ts'
import { hasHopsLeft, forwardedScan, type Scan, Scans } from './scans.ts'
import { ServiceResource } from './service-resource.ts'
import {
  type EndResult,
  type BranchDecision,
  itemsMax,
  type ListResponse,
  pageMax,
  reasonMax,
} from './wire.ts'
export interface PhaseTwoOptions {
  readonly name: string
  readonly resources: ReadonlyMap<string, Resource>
  readonly clock: InterruptibleClock
  readonly rules: ServiceRules
  readonly failed: (resource: string, error: unknown) => void
  readonly report: Report | undefined
  readonly outages: Outages | undefined
}

export class PhaseTwoHandler {
  readonly #options: PhaseTwoOptions
  /** The resource operations in flight, by task. */
  readonly #inFlight = new Map<string, Promise<unknown>>()
  readonly #scans: Scans
  readonly #failing: FailingBranches

  constructor(options: PhaseTwoOptions) {
    this.#options = options
    this.#scans = new Scans(options.clock)
    this.#failing = new FailingBranches(options.clock)
  }

  /** Commits or rolls back only the named branches: sequentially per resource, and latest first for a rollback. */
  async end(
    { tx, decision, parts: branches }: BranchDecision,
    ms: Milliseconds,
  ): Promise<EndResult> {
    const byResource = new Map<string, BranchKey[]>()
    for (const [name, evidence] of decision === 'commit' ? branches : branches.toReversed()) {
      const branch = parseBranchName(name)
      if (branch?.service !== this.#options.name)
        return { failed: `${name} is not a branch of this service` }
      const keys = byResource.get(branch.resource) ?? []
      const text = typeof evidence === 'string' ? evidence : JSON.stringify(evidence)
      byResource.set(branch.resource, [...keys, { id: formatBranchId(tx, name), evidence: text }])
    }
    const ends = Array.from(byResource, ([name, keys]) =>
      this.#callResource(name, ms, (resource) => this.#finish(resource, keys, decision)),
    )
    return combinedOutcome(await Promise.all(ends))
  }

  /** The prepared branches of a coordinator, here and downstream. */
  list(coordinator: string, after: string, scan: Scan): Promise<ListResponse> {
    return this.#scans.once(coordinator, scan, { parts: [], silent: [] }, () =>
      this.#list(coordinator, after, scan),
    )
  }

  /** Rolls back whatever a transaction has left here and downstream. */
  sweep(tx: string, scan: Scan): Promise<EndResult> {
    return this.#scans.once<EndResult>(tx, scan, 'rolled-back', () => this.#sweep(tx, scan))
  }

  /** A resource that does not respond must not hide the others, or one dead service would stop all recovery. */
  async #list(coordinator: string, after: string, scan: Scan): Promise<ListResponse> {
    const forwarded = forwardedScan(scan, this.#options.name)
    const responses = await this.#callAll(forwarded, scan.ms, async (resource, name) =>
      resource instanceof ServiceResource
        ? await resource.list(coordinator, after, forwarded)
        : { parts: await this.#ownBranchesIn(resource, name, prefixOf(coordinator)), silent: [] },
    )
    const branches = new Set(responses.flatMap((one) => ('failed' in one ? [] : one.parts)))
    const unreachable = new Set(
      responses.flatMap((one) => ('failed' in one ? [one.failed] : one.silent)),
    )
    const page = [...branches].filter((branch) => branch > after).sort()
    return { parts: page.slice(0, pageMax), silent: [...unreachable].slice(0, itemsMax) }
  }

  async #sweep(tx: string, scan: Scan): Promise<EndResult> {
    const forwarded = forwardedScan(scan, this.#options.name)
    const ends = await this.#callAll(forwarded, scan.ms, async (resource, name) => {
      if (resource instanceof ServiceResource) return await resource.sweep(tx, forwarded)
      // Within one resource, branch names sort by their start time.
      const latestFirst = (await this.#ownBranchesIn(resource, name, `${tx}/`))
        .toSorted()
        .toReversed()
      const keys = latestFirst.map((id) => ({ id, evidence: '' }))
      return await this.#finish(resource, keys, 'rollback')
    })
    return ends.find(isUnfinished) ?? 'rolled-back'
  }

  async #finish(
    resource: Resource,
    keys: readonly BranchKey[],
    decision: BranchDecision['decision'],
  ): Promise<EndResult> {
    const ends: BranchEnd[] = []
    for (const key of keys)
      ends.push(
        await this.#singleFlight(`${decision} ${key.id}`, () =>
          this.#finishBranch(resource, key, decision),
        ),
      )
    return combinedOutcome(ends)
  }

  async #finishBranch(
    resource: Resource,
    key: BranchKey,
    decision: BranchDecision['decision'],
  ): Promise<BranchEnd> {
    const { report } = this.#options
    if (report === undefined) return await resource.finish(key, decision)
    const name = parseBranchName(parseBranch(key.id)?.resource ?? '')?.resource ?? ''
    const fields = { transaction: transactionOf(key.id), resource: name }
    const outcome = await resource.finish(key, decision).catch((error: unknown) => {
      report('branch-failed', this.#failing.failed(key.id, name) ? 'warn' : 'debug', {
        ...fields,
        error,
      })
      throw error
    })
    this.#failing.ended(key.id)
    if (outcome !== 'open')
      report('branch-ended', outcome === 'committed' ? 'debug' : 'info', { ...fields, outcome })
    return outcome
  }

  /**
   * A retried request joins the work of the previous one. Otherwise they would pile up:
   *
   * 1. A confirm waits for a row that a prepared branch has locked. Its request times out, and is retried.
   * 2. Each retry takes one more connection, until the pool has none left.
   * 3. The decision for the prepared branch finds no connection.
   */
  #singleFlight<Value>(task: string, work: () => Promise<Value>): Promise<Value> {
    const running = this.#inFlight.get(task) ?? work().finally(() => this.#inFlight.delete(task))
    this.#inFlight.set(task, running)
    return running as Promise<Value>
  }

  /** Other services, and other resources of this one, may have branches in the same database. */
  async #ownBranchesIn(
    resource: Resource,
    name: string,
    prefix: string,
  ): Promise<readonly string[]> {
    const { name: service, resources } = this.#options
    const found = await this.#singleFlight(`list ${name} ${prefix}`, () =>
      resource.prepared(prefix),
    )
    return found.filter((id) => {
      const branch = parseBranchName(parseBranch(id)?.resource ?? '')
      return (
        branch?.service === service && (branch.resource === name || !resources.has(branch.resource))
      )
    })
  }

  #callAll<Result>(
    scan: Scan,
    ms: Milliseconds,
    call: (resource: Resource, name: string) => Promise<Result>,
  ): Promise<readonly (Result | { readonly failed: string })[]> {
    const { resources, rules } = this.#options
    const targets = [...resources].filter(
      ([, one]) =>
        !(one instanceof ServiceResource) ||
        (hasHopsLeft(scan) && rules.forwardsScan(one.name, scan.via)),
    )
    return Promise.all(
      targets.map(([name]) => this.#callResource(name, ms, (one) => call(one, name))),
    )
  }

  async #callResource<Result>(
    name: string,
    timeoutMs: Milliseconds,
    call: (resource: Resource) => Promise<Result>,
  ): Promise<Result | { readonly failed: string }> {
    const { name: service, resources, clock, failed, outages } = this.#options
    const resource = resources.get(name)
    // A request can name any resource, and so must not create a record for each.
    const outage = outages?.of(resource === undefined ? 'unknown' : name)
    const late = (): TxError => new TxError('outcome-unknown', `no answer within ${timeoutMs} ms`)
    try {
      if (resource === undefined)
        throw new TxError('invalid-option', 'a prepared branch needs this resource: add it again')
      const result = await withDeadline(call(resource), {
        timeoutMs,
        clock,
        late,
        background: true,
      })
      // A scan succeeds even while a compensation keeps failing.
      if (!this.#failing.hasAnyIn(name)) outage?.succeeded()
      return result
    } catch (error) {
      failed(name, error)
      outage?.failed(error)
      return failure(`${service}.${name}: ${messageOf(error)}`)
    }
  }
}

/** Sanitizes and truncates a reason for a response. */
export function failure(reason: string): { readonly failed: string } {
  return { failed: reason.replace(/[^ -~]|["\\]/g, "'").slice(0, reasonMax) }
}

function isUnfinished(end: EndResult): boolean {
  return typeof end !== 'string' || end === 'open'
}

/** Mixed outcomes are `unknown`, which the coordinator reports as a heuristic outcome. */
function combinedOutcome(ends: readonly EndResult[]): EndResult {
  const [first = 'unknown'] = ends
  const unfinished = ends.includes('open') ? 'open' : ends.find(isUnfinished)
  return unfinished ?? (ends.every((end) => end === first) ? first : 'unknown')
}
