import { expression, expressions } from './expressions.ts'
import type { Frame, Source } from './source.ts'
import { call, isTrue, numberOf, type Value } from './values.ts'

/** A compiled statement. It returns the values of a `return`, 'break', or `undefined` to go on. */
export type Statement = (frame: Frame) => Outcome
type Outcome = readonly Value[] | 'break' | undefined

const blockEnds = new Set(['', 'end', 'else', 'elseif'])

/** Compiles statements up to the word that ends their block. */
export function block(source: Source): Statement {
  const statements: Statement[] = []
  source.scoped(() => {
    while (!blockEnds.has(source.peek())) statements.push(statement(source))
  })
  return (frame) => {
    for (const run of statements) {
      const outcome = run(frame)
      if (outcome !== undefined) return outcome
    }
    return undefined
  }
}

function statement(source: Source): Statement {
  if (source.skips('local'))
    return source.skips('function') ? localFunction(source) : locals(source)
  if (source.skips('if')) return conditional(source)
  if (source.skips('while')) return whileLoop(source)
  if (source.skips('for')) return forLoop(source)
  if (source.skips('break')) return () => 'break'
  if (source.skips('return')) return blockEnds.has(source.peek()) ? () => [] : expressions(source)
  const targets = source.list(() => expression(source))
  const called = targets[0]?.all
  if (called !== undefined) return (frame) => void called(frame)
  if (targets.some(({ assign }) => assign === undefined)) throw source.error('expected a variable')
  source.expect('=')
  const values = expressions(source)
  return (frame) => {
    const given = values(frame)
    let at = 0
    for (const { assign } of targets) assign?.(frame, given[at++])
    return undefined
  }
}

/** Makes variables visible. The result gives them new cells, so that each turn of a loop has its own. */
function declared(
  source: Source,
  names: readonly string[],
): (frame: Frame, values: readonly Value[]) => undefined {
  const slots = names.map((name) => source.declare(name))
  const restAt = names.indexOf('...')
  return (frame, values) => {
    let at = 0
    for (const slot of slots) {
      frame[slot] = { value: at === restAt ? values.slice(at) : values[at] }
      at++
    }
  }
}

function locals(source: Source): Statement {
  const names = source.list(() => source.next())
  const values = source.skips('=') ? expressions(source) : () => []
  const bind = declared(source, names)
  return (frame) => bind(frame, values(frame))
}

function localFunction(source: Source): Statement {
  const slot = source.declare(source.next())
  source.expect('(')
  const names = source.peek() === ')' ? [] : source.list(() => source.next())
  source.expect(')')
  const [bind, body] = source.scoped(() => [declared(source, names), ended(source)] as const)
  return (frame) => {
    const visible = frame.slice(0, slot)
    const value: Value = (values) => {
      const own = visible.slice()
      bind(own, values)
      const outcome = body(own)
      return typeof outcome === 'object' ? outcome : []
    }
    frame[slot] = visible[slot] = { value }
    return undefined
  }
}

function conditional(source: Source): Statement {
  const { first: condition } = expression(source)
  source.expect('then')
  const taken = block(source)
  const isChained = source.skips('elseif')
  if (!isChained) source.skips('else')
  const otherwise = isChained ? conditional(source) : ended(source)
  return (frame) => (isTrue(condition(frame)) ? taken(frame) : otherwise(frame))
}

function whileLoop(source: Source): Statement {
  const { first: condition } = expression(source)
  source.expect('do')
  const body = ended(source)
  return (frame) => repeat(body, frame, () => isTrue(condition(frame)))
}

/** Both kinds of `for` take the values of each turn from a function, which gives none at the end. */
function forLoop(source: Source): Statement {
  const names = source.list(() => source.next())
  const isCounting = source.skips('=')
  if (!isCounting) source.expect('in')
  const header = expressions(source)
  source.expect('do')
  const [bind, body] = source.scoped(() => [declared(source, names), ended(source)] as const)
  return (frame) => {
    const next = isCounting ? counter(header(frame)) : header(frame)[0]
    return repeat(body, frame, () => {
      const values = call(next, [])
      bind(frame, values)
      return values[0] !== undefined
    })
  }
}

function counter([from, to, step]: readonly Value[]): Value {
  if (step !== undefined) throw new Error('this Lua counts only by 1')
  let at = numberOf(from)
  return () => (at <= numberOf(to) ? [at++] : [])
}

function repeat(body: Statement, frame: Frame, goesOn: () => boolean): Outcome {
  while (goesOn()) {
    const outcome = body(frame)
    if (outcome !== undefined) return outcome === 'break' ? undefined : outcome
  }
  return undefined
}

function ended(source: Source): Statement {
  const body = block(source)
  source.expect('end')
  return body
}
