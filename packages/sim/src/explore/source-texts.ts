/** Scans the source of functions and classes for hidden state. */

const keywords = new Set(['this', 'return', 'if', 'else', 'true', 'false', 'null', 'undefined'])

/** The identifiers in source code, without property names. */
function namesIn(text: string): readonly string[] {
  return (
    text
      .replaceAll('...', ' ')
      .match(/(?<![.#\p{ID_Continue}$])[\p{ID_Start}_$][\p{ID_Continue}$]*/gu) ?? []
  )
}

export function sourceOf(code: object): string {
  return Function.prototype.toString.call(code)
}

/**
 * Whether this is an arrow function that names nothing but its parameters and `this`. Any other word makes
 * the result false, even one in a string or a comment.
 */
export function usesOnlyThis(source: string): boolean {
  const [, head, body] = /^(\([\w\s,{}[\]]*\)|\w+)\s*=>(.*)$/s.exec(source) ?? []
  if (head === undefined || body === undefined) return false
  const parameters = namesIn(head)
  return namesIn(body).every((name) => keywords.has(name) || parameters.includes(name))
}

/** Whether a function takes `this` from its enclosing scope. */
export function capturesThis(source: string): boolean {
  return /^(?:async\s*)?(?:\(|[\w$]+\s*=>)/.test(source) && /\b(?:this|super)\b/.test(source)
}

/**
 * The sources of an object's class and of its base classes. `undefined` if one of them keeps state outside
 * of the object's fields: it is built in, or a compiler has turned its private fields into weak maps.
 */
export function classSourcesOf(prototype: object): readonly string[] | undefined {
  const sources: string[] = []
  for (let at: unknown = prototype; at !== Object.prototype; at = Object.getPrototypeOf(at)) {
    const classConstructor: unknown =
      at && Object.getOwnPropertyDescriptor(at, 'constructor')?.value
    if (typeof classConstructor !== 'function') return undefined
    const source = sourceOf(classConstructor)
    if (/\[native code\]|_(?:classPrivateField|private(?:Add|Get))/.test(source)) return undefined
    sources.push(source)
  }
  return sources
}
