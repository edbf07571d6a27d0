import { ExploreError } from './explore-error.ts'

/** Interns plain data: two values get the same number if and only if they are equal. */
export class PlainData {
  readonly #numbers = new Map<string, number>()
  /** The objects that a process has sent or stored. The contract says that they never change. */
  readonly #frozen = new WeakMap<object, number>()

  /** The number of a value as it is now. */
  numberOf(value: unknown): number {
    return this.#intern(this.#serialize(value, false))
  }

  /** Freezes what a process sends or stores, and returns its number. */
  freeze(value: unknown): number {
    if (typeof value !== 'object' || value === null) return this.numberOf(value)
    let number = this.#frozen.get(value)
    if (number === undefined) {
      number = this.#intern(this.#serialize(value, true))
      this.#frozen.set(Object.freeze(value), number)
    }
    return number
  }

  /** The number of an object that was frozen; `undefined` for any other. */
  frozenNumberOf(value: object): number | undefined {
    return this.#frozen.get(value)
  }

  #intern(text: string): number {
    let number = this.#numbers.get(text)
    if (number === undefined) {
      number = this.#numbers.size
      this.#numbers.set(text, number)
    }
    return number
  }

  #serialize(value: unknown, freezes: boolean): string {
    if (typeof value !== 'object' || value === null) return this.#serializeElement(value, freezes)
    if (Array.isArray(value)) {
      if (!isDense(value)) throw notPlain('sparse array, or one with named properties')
      let text = '['
      for (const item of value as readonly unknown[])
        text += `${this.#serializeElement(item, freezes)},`
      return text
    }
    const prototype: unknown = Object.getPrototypeOf(value)
    if (prototype !== Object.prototype && prototype !== null) throw notPlain(value.constructor.name)
    let text = '{'
    for (const key in value) {
      text += `${key.length}:${key}${this.#serializeElement(value[key as keyof object], freezes)},`
    }
    return text
  }

  #serializeElement(value: unknown, freezes: boolean): string {
    if (typeof value === 'string') return `"${value.length}:${value}`
    if (typeof value === 'function' || typeof value === 'symbol') throw notPlain(typeof value)
    if (typeof value !== 'object' || value === null) {
      if (Object.is(value, -0)) return '=-0'
      return typeof value === 'bigint' ? `=${value}n` : `=${value as number}`
    }
    return `#${freezes ? this.freeze(value) : (this.#frozen.get(value) ?? this.numberOf(value))}`
  }
}

/** Whether an array has an item at each index, and no other property. */
export function isDense(array: readonly unknown[]): boolean {
  const keys = Reflect.ownKeys(array)
  return keys.length === array.length + 1 && keys.at(-1) === 'length'
}

function notPlain(what: string): ExploreError {
  const text = `Messages, writes, looks and the judge's past must be plain data, but one holds a ${what}.`
  return new ExploreError('bad-search', text)
}
