/** Replaces a method. The new method may call the original one. */
export function replace<Thing extends object, Name extends keyof Thing>(
  thing: Thing,
  name: Name,
  make: (original: Thing[Name]) => Thing[Name],
): void {
  const original = thing[name]
  if (typeof original !== 'function') throw new TypeError(`${String(name)} is not a method`)
  thing[name] = make(original.bind(thing) as Thing[Name])
}
