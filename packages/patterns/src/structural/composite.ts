/**
 * Composite: a tree offers the same interface for a single part and for a group of parts.
 *
 * ```text
 * Branch ──▶ Leaf
 *       └──▶ Branch ──▶ Leaf, Leaf        fold goes from the leaves up
 * ```
 *
 * A `Component` is a leaf with a value, or a branch with a value and children. Menus, permissions and folders
 * are such trees. `fold` computes a value from the leaves up. A branch counts its leaves on the first request
 * and keeps the count until something below it changes.
 *
 * A component has at most one parent, and never contains itself. `add` enforces both.
 *
 * When not to use it: for data that never changes, nested arrays are simpler. `fold` needs one stack frame
 * for each level.
 *
 * Lockstep has the idea in `packages/sim/src/verdicts.ts`: the verdicts of all checkers together are again a
 * verdict.
 */

/** The reasons for which a branch refuses a component. */
export type CompositeFault = 'cycle' | 'has-parent' | 'not-a-child'

/**
 * The change would leave something that is not a tree.
 *
 * @example
 * ```ts
 * import { Branch, CompositeError } from '@lockstep/patterns/structural/composite'
 *
 * const menu = new Branch('file')
 * try {
 *   menu.add(menu)
 *   throw new Error('a menu cannot contain itself')
 * } catch (error) {
 *   if (!(error instanceof CompositeError) || error.code !== 'cycle') throw error
 * }
 * ```
 */
export class CompositeError extends Error {
  override readonly name = 'CompositeError'
  readonly code: CompositeFault

  constructor(code: CompositeFault) {
    super(
      {
        cycle: 'a branch cannot contain itself or a branch above it',
        'has-parent': 'the component has another parent; remove it there first',
        'not-a-child': 'the component is not a child of this branch',
      }[code],
    )
    this.code = code
  }
}

/** A leaf or a branch. */
export type Component<B, L = B> = Branch<B, L> | Leaf<B, L>

/**
 * A part without children.
 *
 * @example
 * ```ts
 * import { Leaf } from '@lockstep/patterns/structural/composite'
 *
 * if (new Leaf('save').leafCount !== 1) throw new Error('a leaf counts as one')
 * ```
 */
export class Leaf<B, L = B> {
  readonly kind = 'leaf'
  value: L
  /** The parent branch, which sets this field. */
  parent: Branch<B, L> | undefined = undefined

  constructor(value: L) {
    this.value = value
  }

  /** Always 1, the leaf itself. */
  get leafCount(): number {
    return 1
  }
}

/**
 * A part with children, in order.
 *
 * @example
 * ```ts
 * import { Branch, Leaf } from '@lockstep/patterns/structural/composite'
 *
 * const recent = new Branch('recent', [new Leaf('a.txt'), new Leaf('b.txt')])
 * const menu = new Branch('file', [new Leaf('open'), recent])
 * recent.add(new Leaf('c.txt'))
 * if (menu.leafCount !== 4) throw new Error('there are 4 leaves')
 * ```
 */
export class Branch<B, L = B> {
  readonly kind = 'branch'
  value: B
  /** The parent branch, which sets this field. */
  parent: Branch<B, L> | undefined = undefined
  readonly #children: Component<B, L>[] = []
  #leafCount: number | undefined

  constructor(value: B, children: readonly Component<B, L>[] = []) {
    this.value = value
    for (const child of children) this.add(child)
  }

  get children(): readonly Component<B, L>[] {
    return this.#children
  }

  /** The number of leaves below. It is counted on the first request after a change. */
  get leafCount(): number {
    this.#leafCount ??= this.#children.reduce((sum, child) => sum + child.leafCount, 0)
    return this.#leafCount
  }

  /** Inserts a component at an index, by default at the end. Throws 'cycle' or 'has-parent'. */
  add(child: Component<B, L>, at: number = this.#children.length): this {
    if (child === this) throw new CompositeError('cycle')
    for (let ancestor = this.parent; ancestor !== undefined; ancestor = ancestor.parent)
      if (ancestor === child) throw new CompositeError('cycle')
    if (child.parent !== undefined) throw new CompositeError('has-parent')
    this.#children.splice(at, 0, child)
    child.parent = this
    this.#invalidateCounts()
    return this
  }

  /** Removes a child and returns its index. Throws 'not-a-child'. */
  remove(child: Component<B, L>): number {
    const at = this.#children.indexOf(child)
    if (at === -1) throw new CompositeError('not-a-child')
    this.#children.splice(at, 1)
    child.parent = undefined
    this.#invalidateCounts()
    return at
  }

  #invalidateCounts(): void {
    // Counting a branch caches the counts below it, so an uncached branch has no cached ancestor.
    if (this.#leafCount === undefined) return
    this.#leafCount = undefined
    if (this.parent !== undefined) this.parent.#invalidateCounts()
  }
}

/**
 * Computes a value from the leaves up.
 *
 * @example
 * ```ts
 * import { Branch, fold, Leaf } from '@lockstep/patterns/structural/composite'
 *
 * const sizes = new Branch<string, number>('/', [new Leaf(1), new Branch('home', [new Leaf(2)])])
 * const sum = fold(sizes, (size) => size, (_, parts: number[]) => parts.reduce((a, b) => a + b, 0))
 * if (sum !== 3) throw new Error('the sum is 3')
 * ```
 */
export function fold<B, L, R>(
  component: Component<B, L>,
  ofLeaf: (value: L) => R,
  ofBranch: (value: B, parts: R[]) => R,
): R {
  if (component.kind === 'leaf') return ofLeaf(component.value)
  const parts = component.children.map((child) => fold(child, ofLeaf, ofBranch))
  return ofBranch(component.value, parts)
}

/**
 * Yields the values of the leaves from left to right.
 *
 * @example
 * ```ts
 * import { Branch, Leaf, leavesOf } from '@lockstep/patterns/structural/composite'
 *
 * const tree = new Branch(0, [new Leaf(1), new Branch(0, [new Leaf(2)]), new Leaf(3)])
 * if ([...leavesOf(tree)].join() !== '1,2,3') throw new Error('leaves come from left to right')
 * ```
 */
export function* leavesOf<B, L>(component: Component<B, L>): Generator<L, void, undefined> {
  const stack: Component<B, L>[] = [component]
  for (let at = stack.pop(); at !== undefined; at = stack.pop()) {
    if (at.kind === 'leaf') yield at.value
    else stack.push(...at.children.toReversed())
  }
}
