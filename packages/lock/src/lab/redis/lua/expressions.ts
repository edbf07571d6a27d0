import { strings } from './library.ts'
import type { Frame, Source } from './source.ts'
import {
  call,
  fieldOf,
  listOf,
  numberOf,
  operators,
  unaryOperators,
  unaryPrecedence,
  type Value,
} from './values.ts'

/** A compiled expression. */
export interface Expression {
  readonly first: (frame: Frame) => Value
  /** Only a call and `...` can have another number of values than one. */
  readonly all?: (frame: Frame) => readonly Value[]
  /** Only a variable and a field can be assigned. */
  readonly assign?: (frame: Frame, value: Value) => void
}

type Values = (frame: Frame) => readonly Value[]

/** Compiles an expression whose operators bind more tightly than `precedence`. */
export function expression(source: Source, precedence = 0): Expression {
  let left = operand(source)
  for (;;) {
    const operator = operators.get(source.peek())
    if (operator === undefined || operator.precedence <= precedence) return left
    source.next()
    const { apply, needsRight } = operator
    const [a, b] = [left.first, expression(source, operator.precedence).first]
    left = {
      first(frame) {
        const value = a(frame)
        return needsRight?.(value) === false ? value : apply(value, b(frame))
      },
    }
  }
}

/** Compiles a list of expressions. The last one gives all its values, and each other one its first. */
export function expressions(source: Source): Values {
  return valuesOf(source.list(() => expression(source)))
}

/** Most of a script's time goes into these lists, so the short ones are built without a loop. */
function valuesOf(items: readonly Expression[]): Values {
  const rest = items.at(-1)?.all
  const firsts = items.slice(0, rest === undefined ? items.length : -1).map(({ first }) => first)
  const [a, b, c] = firsts
  if (a === undefined) return rest ?? (() => [])
  if (rest === undefined && c === undefined)
    return b === undefined ? (frame) => [a(frame)] : (frame) => [a(frame), b(frame)]
  return (frame) => {
    const values: Value[] = []
    for (const first of firsts) values.push(first(frame))
    if (rest !== undefined) for (const value of rest(frame)) values.push(value)
    return values
  }
}

function operand(source: Source): Expression {
  const token = source.next()
  const unary = unaryOperators.get(token)
  if (unary !== undefined) {
    const { first } = expression(source, unaryPrecedence)
    return { first: (frame) => unary(first(frame)) }
  }
  if (token.startsWith("'")) return constant(token.slice(1, -1).replaceAll('\\n', '\n'))
  if (/^\d/.test(token)) return constant(numberOf(token))
  if (token === 'true' || token === 'false') return constant(token === 'true')
  if (token === '{') {
    const items = enclosed(source, '}')
    return { first: (frame) => [...items(frame)] }
  }
  if (token === '(') {
    const { first } = expression(source)
    source.expect(')')
    return suffixed(source, { first })
  }
  const named = variable(source.slotOf(token))
  if (token === '...') return several((frame) => listOf(named.first(frame)))
  return suffixed(source, named)
}

/** Compiles the fields, calls and methods that follow an expression. */
function suffixed(source: Source, base: Expression): Expression {
  const { first } = base
  if (source.skips('.')) return suffixed(source, field(base, constant(source.next())))
  if (source.skips('[')) {
    const key = expression(source)
    source.expect(']')
    return suffixed(source, field(base, key))
  }
  if (source.skips('(')) {
    const values = enclosed(source, ')')
    return suffixed(
      source,
      several((frame) => call(first(frame), values(frame))),
    )
  }
  if (!source.skips(':')) return base
  const method = strings.get(source.next())
  source.expect('(')
  const values = enclosed(source, ')', [{ first }])
  return suffixed(
    source,
    several((frame) => call(method, values(frame))),
  )
}

function enclosed(source: Source, end: string, before: readonly Expression[] = []): Values {
  const items = source.peek() === end ? [] : source.list(() => expression(source))
  source.expect(end)
  return valuesOf([...before, ...items])
}

function constant(value: Value): Expression {
  return { first: () => value }
}

function several(all: Values): Expression {
  return { first: (frame) => all(frame)[0], all }
}

function variable(slot: number): Expression {
  return {
    first: (frame) => frame[slot]?.value,
    assign(frame, value) {
      const cell = frame[slot]
      if (cell !== undefined) cell.value = value
    },
  }
}

function field(table: Expression, key: Expression): Expression {
  return {
    first: (frame) => fieldOf(table.first(frame), key.first(frame)),
    assign(frame, value) {
      listOf(table.first(frame))[numberOf(key.first(frame)) - 1] = value
    },
  }
}
