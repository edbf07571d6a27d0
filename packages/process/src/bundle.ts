const bundles = new WeakSet<readonly object[]>()

/**
 * Marks an array of objects that several receivers get, or that also goes to the disk. A runtime that encodes
 * messages then encodes these objects only once.
 *
 * If the array is a field of a message, the receiver gets a plain array.
 *
 * @internal
 */
export function bundled<Item extends object>(items: readonly Item[]): readonly Item[] {
  bundles.add(items)
  return items
}

/** Returns whether the value was marked by `bundled`. */
export function isBundle(value: unknown): value is readonly object[] {
  return Array.isArray(value) && bundles.has(value)
}
