import { type Model, narrowed } from './model.ts'
import { type Operation, withUnknownOutcome } from './operation.ts'
import { PartitionSearch } from './partition-search.ts'
import { checkZones } from './shortcuts/zones.ts'
import { type DeadEnd, firstUnordered, suspectsOf } from './suspects.ts'

/**
 * The reason why a partition is not linearizable: a few operations that no order can explain.
 *
 * The evidence must not create a violation of its own. If an operation were simply left out, a read
 * without its write would always be illegal. So the other operations are relaxed instead: each gets
 * an unknown outcome. It may then take effect at any time after its call, or never. This removes
 * constraints and adds none. So operations that are still illegal were illegal before.
 */
export interface Evidence<Op = unknown, Value = unknown> {
  readonly partition: string | undefined
  /**
   * No order can explain these operations, even if every other operation has an unknown outcome.
   */
  readonly core: readonly Operation<Op, Value>[]
  /** Operations that help to explain the core when any one operation is removed from the core. */
  readonly context: readonly Operation<Op, Value>[]
  /** True if every operation of the core was shown to be necessary. */
  readonly minimal: boolean
  /**
   * Operations of which each could be the only wrong one: with its outcome unknown, an order leads past the
   * conflict. There may be more. None is looked for if the core is one operation. They are searched when
   * this property is first read.
   */
  readonly suspects?: readonly Operation<Op, Value>[]
  /** The operation at which the search got stuck. It need not be wrong. */
  readonly stuckAt?: Operation<Op, Value>
}

/** The most steps of one attempt with a smaller core. */
const attemptStepsMax = 300_000

/**
 * The size of the first core. If it is too small, the next one is larger by the factor `growth`.
 */
const initialCoreSize = 8
const growth = 2

/** With more operations, an attempt has so many unknown outcomes that only a very small core can be decided. */
const shortSizeMax = 300
/** How many operations near the conflict are tried as suspects. */
const candidatesMax = 24

/**
 * Finds the evidence among the operations of an illegal partition, within `stepsMax` steps.
 *
 * The search starts with a small core around the operation at which the order got stuck. It lets
 * the core grow until the core is illegal, and then removes everything that is not necessary.
 */
export function evidenceOf<Op, Value, State>(
  model: Model<Op, Value, State>,
  partition: string | undefined,
  operations: readonly Operation<Op, Value>[],
  deadEnd: DeadEnd<Op, Value>,
  stepsMax: number,
): Evidence<Op, Value> {
  const stuckAt = firstUnordered(operations, deadEnd)
  const blockedAt = deadEnd.blocked.returnedAt
  const involved = operations.filter(
    ({ outcome, calledAt }) => outcome.known && calledAt <= blockedAt,
  )
  const reduction = new Reduction(model, operations, nearest(involved, blockedAt), stepsMax)
  reduction.grow([stuckAt, deadEnd.blocked])
  return withSuspects({ partition, ...reduction.reduce(), stuckAt }, (core) => {
    const candidates = nearest(core, stuckAt.returnedAt).slice(0, candidatesMax)
    return suspectsOf(narrowed(model, operations), operations, deadEnd, candidates)
  })
}

/** Finds the evidence within a conflict of zones. A suspect is proved by the order that the zones give without it. */
export function conflictEvidenceOf<Op, Value, State>(
  model: Model<Op, Value, State>,
  partition: string | undefined,
  operations: readonly Operation<Op, Value>[],
  conflict: readonly Operation<Op, Value>[],
  stepsMax: number,
): Evidence<Op, Value> {
  const stuckAt = conflict.reduce((a, b) => (b.returnedAt > a.returnedAt ? b : a))
  const reduction = new Reduction(
    model,
    operations,
    nearest(conflict, stuckAt.returnedAt),
    stepsMax,
  )
  return withSuspects({ partition, ...reduction.reduce(), stuckAt }, (core) =>
    nearest(core, stuckAt.returnedAt).filter((candidate) => {
      const relaxed = operations.map((one) => (one === candidate ? withUnknownOutcome(one) : one))
      return checkZones(model, relaxed).order !== undefined
    }),
  )
}

/** Adds suspects that are searched on demand, because the verdict on a minimal core does not name them. */
function withSuspects<Op, Value>(
  evidence: Evidence<Op, Value>,
  suspectsIn: (core: readonly Operation<Op, Value>[]) => readonly Operation<Op, Value>[],
): Evidence<Op, Value> {
  const { core, minimal } = evidence
  let suspects: readonly Operation<Op, Value>[] | undefined =
    minimal && core.length === 1 ? [] : undefined
  return {
    ...evidence,
    get suspects() {
      return (suspects ??= suspectsIn(core))
    },
  }
}

/** Sorts operations with a known outcome by the distance of their returns from a time. */
function nearest<Op, Value>(
  operations: readonly Operation<Op, Value>[],
  at: number,
): readonly Operation<Op, Value>[] {
  return operations.toSorted((a, b) => Math.abs(a.returnedAt - at) - Math.abs(b.returnedAt - at))
}

type Attempt<Op, Value> =
  | { readonly progress: 'running' | 'illegal' }
  | { readonly progress: 'legal'; readonly linearization: readonly Operation<Op, Value>[] }

class Reduction<Op, Value, State> {
  readonly #model: Model<Op, Value, State>
  readonly #operations: readonly Operation<Op, Value>[]
  /** The same operations, each with an unknown outcome. */
  readonly #relaxed: readonly Operation<Op, Value>[]
  /** The ids of operations that are illegal together, nearest to the blocked one first. */
  readonly #involved: readonly number[]
  /** The ids of the smallest set of operations that is known to be illegal. */
  #core: Set<number>
  /** The attempts with the present core less one operation, by that operation's id. */
  readonly #attemptsWithout = new Map<number, Attempt<Op, Value>>()
  #stepsLeft: number

  constructor(
    model: Model<Op, Value, State>,
    operations: readonly Operation<Op, Value>[],
    involved: readonly Operation<Op, Value>[],
    stepsMax: number,
  ) {
    const end = involved.reduce((latest, { returnedAt }) => Math.max(latest, returnedAt), -Infinity)
    this.#model = model
    this.#operations = operations.filter(({ calledAt }) => calledAt <= end)
    this.#relaxed = this.#operations.map(withUnknownOutcome)
    this.#involved = involved.map(({ id }) => id)
    this.#core = new Set(this.#involved)
    this.#stepsLeft = stepsMax
  }

  /** Looks for a small core among the nearest operations. In a long history, each anchor is first tried alone. */
  grow(anchors: readonly Operation<Op, Value>[]): void {
    const isLong = this.#involved.length > shortSizeMax
    const ids = isLong ? [...new Set(anchors.map(({ id }) => id))] : []
    if (ids.some((id) => this.#adopt([id], 1))) return
    const sizeMax = Math.min(this.#involved.length, shortSizeMax)
    for (let size = isLong ? 2 : initialCoreSize; size < sizeMax; size *= growth)
      if (this.#adopt([...ids, ...this.#involved.slice(0, size)], shortSizeMax)) return
  }

  /**
   * Makes these operations the core if they are illegal. If others explain them, those are added for the next
   * attempt. For example, an old write may explain a stale read.
   */
  #adopt(ids: readonly number[], attemptsMax: number): boolean {
    const core = new Set(ids)
    for (let attempts = 0; attempts < attemptsMax && this.#stepsLeft > 0; attempts++) {
      const attempt = this.#attempt(core)
      if (attempt.progress === 'illegal') this.#core = core
      if (attempt.progress !== 'legal') return attempt.progress === 'illegal'
      const explaining = this.#needed(attempt.linearization).filter(
        ({ id }) => !core.has(id) && this.#core.has(id),
      )
      if (explaining.length === 0) break
      for (const { id } of explaining) core.add(id)
    }
    return false
  }

  /** Removes the operations that the core does not need, furthest first, in shrinking chunks. */
  reduce(): Pick<Evidence<Op, Value>, 'core' | 'context' | 'minimal'> {
    for (let chunk = this.#core.size >> 1; chunk > 1; chunk >>= 1) this.#reduceBy(chunk)
    const minimal = this.#reduceBy(1)
    const context = this.#context()
    return {
      core: this.#operations.filter(({ id }) => this.#core.has(id)),
      context: this.#operations.filter(({ id }) => context.has(id)),
      minimal,
    }
  }

  /** Returns whether every attempt had a clear result. */
  #reduceBy(chunk: number): boolean {
    let isConclusive = true
    const ids = [...this.#core].toReversed()
    for (let from = 0; from < ids.length; from += chunk) {
      if (this.#stepsLeft <= 0) return false
      const core = this.#coreWithout(ids.slice(from, from + chunk))
      const attempt = this.#attempt(core)
      if (attempt.progress === 'running') isConclusive = false
      if (attempt.progress === 'illegal') {
        this.#core = core
        this.#attemptsWithout.clear()
      } else if (chunk === 1) {
        this.#attemptsWithout.set(ids[from]!, attempt)
      }
    }
    return isConclusive
  }

  /** The other operations whose effects explain the core once any one of its members is removed. */
  #context(): Set<number> {
    const context = new Set<number>()
    for (const id of this.#core) {
      if (this.#stepsLeft <= 0) break
      const attempt = this.#attemptsWithout.get(id) ?? this.#attempt(this.#coreWithout([id]))
      if (attempt.progress !== 'legal') continue
      for (const operation of this.#needed(attempt.linearization)) {
        if (!this.#core.has(operation.id)) context.add(operation.id)
      }
    }
    return context
  }

  #coreWithout(ids: readonly number[]): Set<number> {
    const core = new Set(this.#core)
    for (const id of ids) core.delete(id)
    return core
  }

  #attempt(core: ReadonlySet<number>): Attempt<Op, Value> {
    // Even the preparation of a search takes time for each pair of a known and an unknown outcome.
    this.#stepsLeft -= this.#operations.length * (1 + (core.size >> 4))
    if (this.#stepsLeft <= 0) return { progress: 'running' }
    const relaxed = this.#operations.map((operation, index) =>
      core.has(operation.id) ? operation : this.#relaxed[index]!,
    )
    const search = new PartitionSearch(narrowed(this.#model, relaxed), relaxed)
    const progress = search.run(Math.min(attemptStepsMax, this.#stepsLeft))
    this.#stepsLeft -= search.steps
    if (progress !== 'legal') return { progress }
    return { progress, linearization: search.linearization() }
  }

  /** Removes the operations with an unknown outcome that a legal order does not need. */
  #needed(linearization: readonly Operation<Op, Value>[]): readonly Operation<Op, Value>[] {
    let needed = linearization
    for (const operation of linearization.toReversed()) {
      if (operation.outcome.known || this.#stepsLeft <= 0) continue
      this.#stepsLeft -= needed.length >> 4
      const reduced = needed.filter((other) => other !== operation)
      if (this.#isLegal(reduced)) needed = reduced
    }
    return needed
  }

  #isLegal(order: readonly Operation<Op, Value>[]): boolean {
    let state: State | undefined = this.#model.init
    for (const { op, outcome } of order) {
      state = this.#model.step(state, op, outcome)
      if (state === undefined) return false
    }
    return true
  }
}
