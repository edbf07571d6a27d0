/** The names of all methods of an object, including inherited ones. */
export function methodsOf(target: object): ReadonlySet<string> {
  const names = new Set<string>()
  let at: object | null = target
  for (; at !== null && at !== Object.prototype; at = Object.getPrototypeOf(at) as object | null) {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(at)))
      if (typeof value === 'function' && name !== 'constructor') names.add(name)
  }
  return names
}

/** Only a bean that is an object has methods to advise or annotate. */
export function isObject(bean: unknown): bean is object {
  return typeof bean === 'object' && bean !== null
}
