/**
 * Finds what a library does not give back, also in private fields. Runs some work that repeats itself many
 * times, and returns the places in a folder whose `Map` or `Set` has grown beyond `sizeMax` entries.
 */
export async function overgrown(
  folder: string,
  sizeMax: number,
  work: () => Promise<unknown>,
): Promise<readonly string[]> {
  const places: string[] = []
  const watch = (prototype: object, name: string): (() => void) => {
    const original = Reflect.get(prototype, name)
    Reflect.set(prototype, name, function (this: { size: number }, ...values: unknown[]) {
      if (this.size === sizeMax) places.push(new Error().stack?.split('\n')[2] ?? '')
      return Reflect.apply(original, this, values)
    })
    return () => Reflect.set(prototype, name, original)
  }
  const restores = [watch(Map.prototype, 'set'), watch(Set.prototype, 'add')]
  try {
    await work()
  } finally {
    for (const restore of restores) restore()
  }
  return places.filter((place) => place.replaceAll('\\', '/').includes(folder))
}
