/** The names of all methods of an object, those of its classes too. */
export function methodsOf(target: object): ReadonlySet<string> {
  const names = new Set<string>()
  let at: object | null = target
  for (; at !== null && at !== Object.prototype; at = Object.getPrototypeOf(at) as object | null) {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(at)))
      if (typeof value === 'function' && name !== 'constructor') names.add(name)
  }
  return names
}

/** Calls a method of an object by its name. */
export function invokeMethod(
  target: object,
  method: PropertyKey,
  parameters: readonly unknown[],
): unknown {
  const methods = target as Readonly<Record<PropertyKey, (...values: unknown[]) => unknown>>
  return methods[method]?.(...parameters)
}
