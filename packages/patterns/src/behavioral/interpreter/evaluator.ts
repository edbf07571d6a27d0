/** Evaluates a tree in a scope. Each kind of node has one meaning. */
import {
  type Access,
  AccessError,
  call,
  callMethod,
  elementsOf,
  readIndex,
  readProperty,
} from './access.ts'
import type { Budget } from './budget.ts'
import { ExpressionError } from './errors.ts'
import type { BinaryOperator, Step, Tree } from './tree.ts'

/** The values that an expression can read. */
export interface Scope {
  /** The values of `#name` and `#name(…)`. An expression can call the functions among them. */
  readonly variables: ReadonlyMap<string, unknown>
  readonly access: Access
  /** The remaining budget. The parts of a template share it. */
  readonly budget: Budget
  /** Whether a missing property is null and not an `unknown-name`. */
  readonly lenient: boolean
  readonly root: unknown
}

function isNullish(value: unknown): value is null | undefined {
  return value === null || value === undefined
}

function typeNameOf(value: unknown): string {
  return isNullish(value) ? 'null' : Array.isArray(value) ? 'a list' : `a ${typeof value}`
}

function isString(value: unknown): value is string {
  return typeof value === 'string'
}

/**
 * Whether a value is a string, number or boolean.
 *
 * @example
 * ```ts
 * import { isPlain } from '@lockstep/patterns/behavioral/interpreter/evaluator'
 *
 * if (!isPlain(3) || isPlain([3])) throw new Error('a list is not plain')
 * ```
 */
export function isPlain(value: unknown): value is string | number | boolean {
  return isString(value) || typeof value === 'number' || typeof value === 'boolean'
}

function calculate(operator: BinaryOperator, left: number, right: number): number | undefined {
  if (operator === '+') return left + right
  if (operator === '-') return left - right
  if (operator === '*') return left * right
  if (operator === '/') return left / right
  if (operator === '%') return left % right
  return operator === '^' ? left ** right : undefined
}

function isNumeric(value: unknown): value is number | bigint {
  return typeof value === 'number' || typeof value === 'bigint'
}

/** Converts a bigint to a number if it is a safe integer. A larger one can only be compared. */
function operandOf(value: unknown): unknown {
  const isExact = typeof value === 'bigint' && Number.isSafeInteger(Number(value))
  return isExact ? Number(value) : (value ?? null)
}

/** A number and a bigint are equal by their values. */
function areEqual(left: unknown, right: unknown): boolean {
  if (!isNumeric(left) || !isNumeric(right) || typeof left === typeof right) return left === right
  const number = typeof left === 'number' ? left : right
  return Number.isInteger(number) && BigInt(left) === BigInt(right)
}

function compare<T extends string | number | bigint>(
  operator: BinaryOperator,
  left: T,
  right: T,
): boolean | undefined {
  if (operator === '<') return left < right
  if (operator === '<=') return left <= right
  if (operator === '>') return left > right
  return operator === '>=' ? left >= right : undefined
}

/** Whether a name stands alone, as in `leader`. That is often a string with forgotten quotes. */
function isBare({ target, column }: Step & { readonly type: 'property' }): boolean {
  return target.type === 'variable' && target.column === column
}

/** Walks a tree. Bare names are properties of `current`, which expressions call `#this`. */
class Evaluator {
  readonly #text: string
  readonly #scope: Scope
  /** The collections that this evaluation has created. Only they count towards the size of the result. */
  readonly #created = new Set<unknown>()

  constructor(text: string, scope: Scope) {
    this.#text = text
    this.#scope = scope
  }

  /** Returns the value of the whole expression. */
  evaluateRoot(tree: Tree): unknown {
    const value = this.value(tree, this.#scope.root) ?? null
    this.#chargeSize(value, tree)
    return value
  }

  value(tree: Tree, current: unknown): unknown {
    this.#checkBudget(this.#scope.budget.take(1), tree)
    switch (tree.type) {
      case 'literal':
        return tree.value
      case 'variable':
        return this.#variable(tree.name, current, tree)
      case 'list':
        return this.#track(this.#evaluateAll(tree.elements, current))
      case 'map': {
        const map = Object.create(null) as Record<string, unknown>
        for (const [key, value] of tree.entries) map[key] = this.value(value, current)
        return this.#track(map)
      }
      case 'unary':
        return this.#unary(tree, current)
      case 'binary':
        return this.#binary(tree, current)
      case 'ternary':
        return this.#holds(tree.condition, current)
          ? this.value(tree.whenTrue, current)
          : this.value(tree.whenFalse, current)
      case 'elvis': {
        const value = this.value(tree.value, current)
        return isNullish(value) || value === '' ? this.value(tree.otherwise, current) : value
      }
      case 'call':
        return this.#call(tree.name, this.#evaluateAll(tree.args, current), tree)
      case 'property':
      case 'method':
      case 'index':
      case 'selection':
      case 'projection':
        break
    }
    return this.#navigate(tree, current)
  }

  /** Aborts the evaluation if the budget is exhausted. */
  #checkBudget(isWithinBudget: boolean, at: Tree): void {
    if (!isWithinBudget)
      throw this.#error('too-long', 'this takes too long; read fewer elements', at)
  }

  /** Concatenation costs the length of both strings, and a comparison at most that of the shorter. */
  #chargeStrings(operator: BinaryOperator, left: unknown, right: unknown, at: Tree): void {
    const one = isString(left) ? left.length : 0
    const other = isString(right) ? right.length : 0
    const { budget } = this.#scope
    const isWithinBudget =
      operator === '+' ? budget.take(one + other) : budget.read(Math.min(one, other))
    this.#checkBudget(isWithinBudget, at)
  }

  #track<T>(collection: T): T {
    this.#created.add(collection)
    return collection
  }

  /**
   * Charges for the size of the fully expanded value. In `{0}.![{#this, #this}].![{#this, #this}]` and so on,
   * the size doubles at each level, and the number of objects does not.
   */
  #chargeSize(value: unknown, at: Tree): void {
    if (!this.#created.has(value)) return
    const parts = Object.values(value as object) as unknown[]
    this.#checkBudget(this.#scope.budget.take(parts.length), at)
    for (const part of parts) this.#chargeSize(part, at)
  }

  #evaluateAll(trees: readonly Tree[], current: unknown): readonly unknown[] {
    return trees.map((tree) => this.value(tree, current))
  }

  #error(code: ExpressionError['code'], problem: string, at: Tree, cause?: unknown): Error {
    return new ExpressionError(code, problem, this.#text, at.column, { cause })
  }

  #withErrorPosition<T>(at: Tree, access: () => T): T {
    try {
      return access()
    } catch (error) {
      if (error instanceof ExpressionError) throw error
      if (error instanceof AccessError)
        throw this.#error(error.code, error.message, at, error.cause)
      throw this.#error('call-failed', 'this member of the value cannot be read', at, error)
    }
  }

  #holds(tree: Tree, current: unknown): boolean {
    const value = this.value(tree, current)
    if (isNullish(value)) return false
    if (typeof value === 'boolean') return value
    throw this.#error('type', `a condition is true or false, not ${typeNameOf(value)}`, tree)
  }

  #variable(name: string, current: unknown, at: Tree): unknown {
    const { variables, root } = this.#scope
    const value = name === 'this' ? current : name === 'root' ? root : variables.get(name)
    const isKnown = name === 'this' || name === 'root' || variables.has(name)
    if (value === undefined && !isKnown) {
      throw this.#error('unknown-name', `there is no variable #${name}`, at)
    }
    if (typeof value !== 'function') return value ?? null
    throw this.#error('refused', `#${name} is a function`, at)
  }

  #call(name: string, args: readonly unknown[], at: Tree): unknown {
    const callee = this.#scope.variables.get(name)
    return this.#withErrorPosition(at, () => call(callee, undefined, `#${name}`, args)) ?? null
  }

  #unary(tree: Tree & { readonly type: 'unary' }, current: unknown): unknown {
    if (tree.operator === '!') return !this.#holds(tree.operand, current)
    const value = operandOf(this.value(tree.operand, current))
    if (typeof value === 'number') return tree.operator === '-' ? -value : value
    throw this.#error('type', `${tree.operator} needs a number, not ${typeNameOf(value)}`, tree)
  }

  #binary(tree: Tree & { readonly type: 'binary' }, current: unknown): unknown {
    const { operator } = tree
    if (operator === '&&')
      return this.#holds(tree.left, current) && this.#holds(tree.right, current)
    if (operator === '||')
      return this.#holds(tree.left, current) || this.#holds(tree.right, current)
    const left = operandOf(this.value(tree.left, current))
    const right = operandOf(this.value(tree.right, current))
    this.#chargeStrings(operator, left, right, tree)
    if (operator === '==') return areEqual(left, right)
    if (operator === '!=') return !areEqual(left, right)
    let result: unknown
    if (typeof left === 'number' && typeof right === 'number') {
      result = calculate(operator, left, right) ?? compare(operator, left, right)
    } else if (isNumeric(left) && isNumeric(right)) {
      result = compare(operator, left, right)
    } else if (isString(left) && isString(right)) {
      result = operator === '+' ? left + right : compare(operator, left, right)
    } else if (operator === '+' && (isString(left) || isString(right))) {
      if (isPlain(left) && isPlain(right)) return `${left}${right}`
    }
    if (result !== undefined) return result
    const problem = `${operator} does not take ${typeNameOf(left)} and ${typeNameOf(right)}`
    throw this.#error('type', problem, tree)
  }

  #navigate(tree: Exclude<Step, { readonly type: 'call' }>, current: unknown): unknown {
    const target = this.value(tree.target, current)
    if (isNullish(target)) {
      if (tree.safe) return null
      throw this.#error('null-access', 'this reads a member of null', tree)
    }
    return this.#withErrorPosition(tree, () => this.#readMember(tree, target, current)) ?? null
  }

  #readMember(
    tree: Exclude<Step, { readonly type: 'call' }>,
    target: unknown,
    current: unknown,
  ): unknown {
    const { access } = this.#scope
    if (tree.type === 'property') {
      const value = readProperty(target, tree.name, access)
      if (value !== undefined || this.#scope.lenient) return value
      const { name } = tree
      const hint = isBare(tree) ? `; if it is a string, write '${name}'` : ''
      throw this.#error('unknown-name', `there is no property ${name}${hint}`, tree)
    }
    if (tree.type === 'method') {
      const args = this.#evaluateAll(tree.args, current)
      const hasLength = isString(target) || Array.isArray(target)
      this.#checkBudget(this.#scope.budget.read(hasLength ? target.length : 0), tree)
      const result = callMethod(target, tree.name, args, access)
      return this.#created.has(target) && Array.isArray(result) ? this.#track(result) : result
    }
    if (tree.type === 'index') return readIndex(target, this.value(tree.index, current), access)
    const elements = elementsOf(target, access)
    this.#checkBudget(this.#scope.budget.take(elements.length), tree)
    if (tree.type === 'projection')
      return this.#track(elements.map((element) => this.value(tree.value, element)))
    const isSelected = (element: unknown): boolean => this.#holds(tree.condition, element)
    if (tree.pick === 'first') return elements.find(isSelected)
    if (tree.pick === 'last') return elements.findLast(isSelected)
    return this.#track(elements.filter(isSelected))
  }
}

/**
 * Evaluates a tree that was parsed from `text`.
 *
 * @example
 * ```ts
 * import { Budget } from '@lockstep/patterns/behavioral/interpreter/budget'
 * import { evaluateTree } from '@lockstep/patterns/behavioral/interpreter/evaluator'
 *
 * const reading = { variables: new Map(), access: 'safe', lenient: false } as const
 * const scope = { ...reading, budget: new Budget(), root: { n: 2 } }
 * const tree = { type: 'property', target: { type: 'variable', name: 'root', column: 1 }, name: 'n' } as const
 * const value = evaluateTree({ ...tree, safe: false, column: 1 }, 'n', scope)
 * if (value !== 2) throw new Error(String(value))
 * ```
 */
export function evaluateTree(tree: Tree, text: string, scope: Scope): unknown {
  return new Evaluator(text, scope).evaluateRoot(tree)
}
