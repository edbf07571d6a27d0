/** Parses the little SQL that the modelled services use. An expression becomes a function of a row and a view of the tables. */
import { tokenize } from '../../src/proxy/sql/tokens.ts'

/** From the loosest to the tightest. */
const operators = [
  { or: (a, b) => a || b },
  { and: (a, b) => a && b },
  {
    '=': (a, b) => String(a) === String(b),
    '<>': (a, b) => String(a) !== String(b),
    '<': (a, b) => a < b,
    '<=': (a, b) => a <= b,
    '>': (a, b) => a > b,
    '>=': (a, b) => a >= b,
  },
  { '+': (a, b) => a + b, '-': (a, b) => a - b },
]

const parsed = new Map()

export function parse(text) {
  if (parsed.size > 10_000) parsed.clear()
  return parsed.getOrInsertComputed(text, () => new Parser(text).statement())
}

/** The rows of a query, as objects. `view` gives a table's rows. */
export function select({ table, columns, where, limit, isAggregate }, view) {
  const rows = table === undefined ? [{}] : view(table).filter((row) => where(row, view))
  const groups = isAggregate ? [{ ...rows[0], 'count(*)': rows.length }] : rows
  return groups
    .slice(0, limit)
    .map((row) => Object.fromEntries(columns.map(({ name, value }) => [name, value(row, view)])))
}

class Parser {
  #tokens
  #at = 0
  #hasCount = false

  constructor(text) {
    this.#tokens = tokenize(text, true)
  }

  statement() {
    const verb = this.#next().word
    const parts = this.#partsOf(verb)
    if (this.#at < this.#tokens.length)
      throw new Error(`The model does not know ${this.#tokens[this.#at].text}`)
    return { verb, ...parts }
  }

  #partsOf(verb) {
    if (verb === 'select') return this.#query()
    if (verb === 'delete') return { table: this.#nameAfter('from'), where: this.#where() }
    if (verb === 'create') return { table: this.#nameAfter('table'), columns: this.#definitions() }
    if (verb === 'insert')
      return { ignores: this.#takes('ignore'), table: this.#nameAfter('into'), values: this.#row() }
    if (verb !== 'update') return {}
    const table = this.#next().word
    this.#takes('set')
    const changes = this.#list(() => [this.#next().word, this.#takes('=') && this.#expression()])
    return { table, changes, where: this.#where() }
  }

  #query() {
    const outer = this.#hasCount
    this.#hasCount = false
    const columns = this.#list(() => {
      const { word } = this.#tokens[this.#at]
      return { name: word, value: this.#expression() }
    })
    const isAggregate = this.#hasCount
    this.#hasCount = outer
    const table = this.#nameAfter('from')
    const where = this.#where()
    const limit = this.#takes('limit') ? Number(this.#next().text) : undefined
    return { table, columns, where, limit, isAggregate, locks: Boolean(this.#nameAfter('for')) }
  }

  #definitions() {
    this.#takes('(')
    const columns = this.#list(() => {
      const name = this.#next().word
      const rest = []
      while (![',', ')'].includes(this.#tokens[this.#at].word))
        rest.push(this.#takes('(') ? this.#next() && this.#next() : this.#next().word)
      return { name, isKey: rest.includes('primary') }
    })
    this.#takes(')')
    return columns
  }

  #row() {
    this.#nameAfter('values')
    const values = this.#list(() => this.#expression())
    this.#takes(')')
    return values
  }

  #where() {
    return this.#takes('where') ? this.#expression() : () => 1
  }

  #expression(level = 0) {
    if (level === operators.length) return this.#operand()
    let left = this.#expression(level + 1)
    while (Object.hasOwn(operators[level], this.#tokens[this.#at]?.word)) {
      const [a, apply, b] = [left, operators[level][this.#next().word], this.#expression(level + 1)]
      left = (row, view) => Number(apply(a(row, view), b(row, view)))
    }
    return left
  }

  #operand() {
    const { type, text, word } = this.#next()
    if (type === 'literal') {
      const value = text.startsWith("'") ? text.slice(1, -1) : Number(text)
      return () => value
    }
    if (word === 'count') {
      this.#at += '(*)'.length
      this.#hasCount = true
      return (row) => row['count(*)']
    }
    if (word !== '(') return (row) => row[word]
    const query = this.#takes('select') && this.#query()
    const inner = query
      ? (_, view) => Object.values(select(query, view)[0] ?? {})[0]
      : this.#expression()
    this.#takes(')')
    return inner
  }

  #list(item) {
    const items = [item()]
    while (this.#takes(',')) items.push(item())
    return items
  }

  #nameAfter(word) {
    return this.#takes(word) ? this.#next().word : undefined
  }

  #takes(word) {
    const isNext = this.#tokens[this.#at]?.word === word
    if (isNext) this.#at++
    return isNext
  }

  #next() {
    return this.#tokens[this.#at++]
  }
}
